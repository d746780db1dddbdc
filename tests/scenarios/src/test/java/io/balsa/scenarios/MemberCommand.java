package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.cli.Main;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The `balsa` command, running the classes of this build.
///
/// A training run creates an AOT cache (JEP 514), which halves the CPU time of each later start:
/// these tests start dozens of members.
public final class MemberCommand {
    private static final Path LAUNCHER = Path.of("../../deploy/launcher/balsa");
    private static final Pattern CLIENT_ADDRESS = Pattern.compile("clients at ([0-9.:]+)");

    /// If the training run times out, members merely start more slowly.
    private static final long TRAINING_SECONDS_MAX = 120;

    private static final List<String> OPTIONS =
            List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "--enable-native-access=ALL-UNNAMED",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx256m",
                    "-Xlog:disable");

    private static final List<String> COMMAND = command();

    private MemberCommand() {}

    /// The command up to and including the main class. Append the arguments of `balsa`.
    public static List<String> words() {
        return COMMAND;
    }

    /// The command that runs another main class of the tests, with the same JVM options.
    public static List<String> java(Class<?> main) {
        var command = new ArrayList<>(OPTIONS);
        command.addAll(
                List.of("-classpath", System.getProperty("java.class.path"), main.getName()));
        return command;
    }

    /// Writes a script that replaces the `balsa` launcher.
    ///
    /// @param first shell code to run first, which may change the arguments
    static void writeLauncher(Path file, String first) throws IOException {
        var words = words().stream().map("'%s'"::formatted).collect(Collectors.joining(" "));
        Files.writeString(file, "#!/bin/sh\n%sexec %s \"$@\"\n".formatted(first, words));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /// Installs the real launcher over the classes of this build, so that members run with the JVM
    /// options of production, and returns its command.
    ///
    /// @param javaOptions the value of `BALSA_JAVA_OPTS`
    public static List<String> installLauncher(Path home, String javaOptions) throws IOException {
        var launcher = Files.createDirectories(home.resolve("bin")).resolve("balsa");
        Files.copy(LAUNCHER, launcher);
        Files.copy(LAUNCHER.resolveSibling("jvm.options"), launcher.resolveSibling("jvm.options"));
        var classPath =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> !entry.isEmpty())
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(joining(" "));
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        var jar = Files.createDirectories(home.resolve("lib")).resolve("class-path.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "BALSA_JAVA_OPTS=" + javaOptions,
                "sh",
                launcher.toString());
    }

    private static List<String> command() {
        try {
            var directory =
                    Files.createTempDirectory(
                            Files.createDirectories(Path.of("target").toAbsolutePath()), "start-");
            var jars = jars(directory);
            var cache = directory.resolve("serve.aot");
            cache.toFile().deleteOnExit();
            var isCached = train(command(jars, List.of("-XX:AOTCacheOutput=" + cache)), directory);
            return command(jars, isCached ? List.of("-XX:AOTCache=" + cache) : List.of());
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException("the training run failed", failure);
        }
    }

    /// The class path without the tests, and with a jar in place of each directory, which an AOT
    /// cache requires.
    private static String jars(Path directory) throws IOException {
        var jars = new ArrayList<String>();
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, 0)) {
            var path = Path.of(entry);
            if (Files.isRegularFile(path)) {
                jars.add(entry);
            } else if (path.endsWith("classes") && Files.isDirectory(path)) {
                jars.add(pack(path, directory.resolve(jars.size() + ".jar")).toString());
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    private static Path pack(Path classes, Path jar) throws IOException {
        try (var files = Files.walk(classes);
                var output =
                        new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                output.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, output);
            }
        }
        jar.toFile().deleteOnExit();
        return jar;
    }

    private static List<String> command(String classPath, List<String> more) {
        var command = new ArrayList<>(OPTIONS);
        command.addAll(more);
        command.addAll(List.of("-classpath", classPath, Main.class.getName()));
        return List.copyOf(command);
    }

    /// Starts a member, writes once, and stops it. Returns whether it finished in time.
    private static boolean train(List<String> command, Path directory)
            throws IOException, InterruptedException {
        var serve = new ArrayList<>(command);
        serve.addAll(
                List.of(
                        "serve",
                        "--exit-on-stdin-eof",
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-addr=127.0.0.1:0",
                        "--set=http.listen_addr=127.0.0.1:0",
                        "--set=cluster.bootstrap=true"));
        var process = new ProcessBuilder(serve).redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(TRAINING_SECONDS_MAX, SECONDS).execute(new Kill(process));
        try {
            writeOnce(process);
            return process.waitFor() == 0;
        } catch (IOException timedOut) {
            return false;
        } finally {
            new Kill(process).run();
        }
    }

    /// Kills the process, and the child that writes its cache. A lambda would wait for this class's
    /// initializer, which waits for the process.
    private record Kill(Process process) implements Runnable {
        @Override
        public void run() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /// Writes as soon as the member listens, then closes its standard input to stop it.
    private static void writeOnce(Process process) throws IOException, InterruptedException {
        try (var lines = process.inputReader(UTF_8);
                var http = MemberHttpClient.newClient()) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var address = CLIENT_ADDRESS.matcher(line);
                if (address.find()) {
                    var first = URI.create("http://%s/kv/first".formatted(address.group(1)));
                    var write = HttpRequest.newBuilder(first).POST(BodyPublishers.ofString("1"));
                    http.send(write.build(), BodyHandlers.discarding());
                    process.getOutputStream().close();
                }
            }
        }
    }
}
