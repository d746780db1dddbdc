package io.balsa.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs `balsa` in a JVM of its own, for tests of signals, exit codes and standard streams.
///
/// If the classes are in jars, a training run creates an AOT cache, which halves the CPU time of
/// each later start.
public final class CliProcess {
    /// If the training run times out, commands merely start more slowly.
    private static final long TRAINING_SECONDS_MAX = 120;

    private static final List<String> COMMAND = fastestCommand();

    private CliProcess() {}

    /// The command up to and including the main class. Append the arguments of `balsa`.
    public static List<String> command() {
        return COMMAND;
    }

    private static List<String> fastestCommand() {
        var all = System.getProperty("java.class.path");
        if (!Main.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath()
                .endsWith(".jar")) {
            return java(all, "-Xshare:auto");
        }
        var jars =
                Stream.of(all.split(File.pathSeparator))
                        .filter(entry -> entry.endsWith(".jar"))
                        .collect(joining(File.pathSeparator));
        try {
            var target = Files.createDirectories(Path.of("target").toAbsolutePath());
            var directory = Files.createTempDirectory(target, "start-");
            var cache = directory.resolve("balsa.aot");
            cache.toFile().deleteOnExit();
            var isCached = train(java(jars, "-XX:AOTCacheOutput=" + cache), directory);
            return java(jars, isCached ? "-XX:AOTCache=" + cache : "-Xshare:auto");
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException("the training run failed", failure);
        }
    }

    private static List<String> java(String classPath, String sharing) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-Xlog:disable",
                sharing,
                "-classpath",
                classPath,
                Main.class.getName());
    }

    /// Starts a member that stops at once. Returns whether it finished in time.
    private static boolean train(List<String> java, Path directory)
            throws IOException, InterruptedException {
        var serve = new ArrayList<>(java);
        serve.addAll(
                List.of(
                        "serve",
                        "--exit-on-stdin-eof",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-addr=127.0.0.1:0",
                        "--set=http.listen_addr=127.0.0.1:0",
                        "--set=cluster.bootstrap=true"));
        var process =
                new ProcessBuilder(serve)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        try {
            process.getOutputStream().close();
            return process.waitFor(TRAINING_SECONDS_MAX, SECONDS) && process.exitValue() == 0;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly); // One writes the cache.
            process.destroyForcibly();
        }
    }
}
