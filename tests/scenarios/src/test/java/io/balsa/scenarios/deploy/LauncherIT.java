package io.balsa.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.stream.Collectors.joining;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.jar.Attributes.Name;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/// The launcher of the tarball, the Debian package and the image.
class LauncherIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    @TempDir private Path directory;
    private Path launcher = Path.of("");
    private String javaOptions = "-Xmx99m";

    /// @param exitCode the exit code
    /// @param output standard output and standard error
    private record Result(int exitCode, String output) {}

    @BeforeEach
    void install() throws IOException {
        var home = directory.resolve("an installation");
        launcher = Files.createDirectories(home.resolve("bin")).resolve("balsa");
        for (var name : new String[] {"balsa", "jvm.options"}) {
            Files.copy(YamlNode.DEPLOY.resolve("launcher", name), launcher.resolveSibling(name));
        }
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Name.CLASS_PATH, classesOfThisTest());
        var jar = Files.createDirectories(home.resolve("lib")).resolve("all.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    @Test
    void startsWithTheJavaInJavaHome() throws Exception {
        assertStarts(run(JAVA, directory.toString()));
    }

    @Test
    void startsWithTheJavaOnThePathIfThatInJavaHomeIsTooOld() throws Exception {
        assertStarts(run(olderJava(), JAVA.resolve("bin") + ":/usr/bin:/bin"));
    }

    @Test
    void findsOptionalJars() throws Exception {
        var optional = Files.createDirectories(launcher.resolveSibling("../lib/optional"));
        Files.move(optional.resolveSibling("all.jar"), optional.resolve("all.jar"));

        assertStarts(run(JAVA, directory.toString()));
    }

    @Test
    void explainsWhatToDoIfJavaIsTooOld() throws Exception {
        var result = run(olderJava(), directory.toString());

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).startsWith("balsa: no Java 25 found. Install a JDK 25");
    }

    @Test
    void printsTheVersionWithoutJava() throws Exception {
        Files.createFile(launcher.resolveSibling("../lib/balsa-cli-1.2.3-SNAPSHOT.jar"));

        var result = run(olderJava(), directory.toString());

        assertThat(result).isEqualTo(new Result(0, "balsa 1.2.3-SNAPSHOT\n"));
    }

    @Test
    void isEtcdThroughALinkOfThatName() throws Exception {
        launcher = Files.createSymbolicLink(directory.resolve("etcd"), launcher);

        assertThat(run(JAVA, "/usr/bin:/bin").output()).startsWith("etcd Version: 3.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve", "restore", "backup", "snapshot", "data", "migrate"})
    void givesEveryCommandThatHoldsAStoreTheOptionsOfAMember(String command) throws Exception {
        assertThat(run(fakeJava("25", "echo \"$@\""), "/usr/bin:/bin", command).output())
                .contains("/bin/jvm.options", "-Xmx99m");
    }

    /// Java 28 knows neither of the two options that the wrapper refuses.
    @Test
    void aMemberStartsOnANewerJavaThatHasDroppedOptions() throws Exception {
        var newer =
                fakeJava(
                        "28",
                        """
                        case "$* $(cat '%s')" in
                          *AlwaysActAsServerClassMachine*) exit 28 ;;
                          *InitiatingHeapOccupancyPercent*) exit 28 ;;
                        esac
                        exec '%s/bin/java' "$@"
                        """
                                .formatted(launcher.resolveSibling("jvm.options"), JAVA));
        Files.writeString(launcher.resolveSibling("jvm.options"), "-XX:+DroppedInJava28\n", APPEND);

        var result = run(newer, "/usr/bin:/bin", "serve", "--help");

        assertThat(result.output()).contains("balsa serve");
        assertThat(result.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"'', G1", "-XX:+UseSerialGC, Serial", "-XX:+UseG1GC, G1"})
    void aMemberWithOneCpuUsesG1UnlessTheUserChoosesACollector(String choice, String collector)
            throws Exception {
        javaOptions = choice + " -XX:ActiveProcessorCount=1 -Xlog:gc -version";

        assertThat(run(JAVA, "/usr/bin:/bin", "serve").output()).contains("Using " + collector);
    }

    private static void assertStarts(Result result) {
        assertThat(result.output()).startsWith("balsa ");
        assertThat(result.exitCode()).isZero();
    }

    private Path olderJava() throws IOException {
        return fakeJava("17.0.15", "exit 17");
    }

    private Path fakeJava(String version, String script) throws IOException {
        var java = Files.createDirectories(directory.resolve("java-" + version));
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"%s\"\n".formatted(version));
        var program = Files.createDirectories(java.resolve("bin")).resolve("java");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return java;
    }

    private static String classesOfThisTest() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(joining(" "));
    }

    private Result run(Path javaHome, String path) throws Exception {
        return run(javaHome, path, "--version");
    }

    private Result run(Path javaHome, String path, String... arguments) throws Exception {
        var builder = new ProcessBuilder(launcher.toString());
        builder.command().addAll(List.of(arguments));
        builder.redirectErrorStream(true).environment().clear();
        builder.environment().put("BALSA_JAVA_OPTS", javaOptions);
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment().put("PATH", path);
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
