package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.network.FreePorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// One of the scripts in `scripts`, as a process that writes only to its own directory. Its members
/// run the classes of this build.
final class Script implements AutoCloseable {
    private static final Path SCRIPTS = Path.of("../..", "scripts").toAbsolutePath().normalize();

    private static final long TIMEOUT_SECONDS = 240;

    /// More than any script gives its members.
    private static final int PORTS = 16;

    private final Path output;
    private final List<Integer> ports;
    private final Process process;

    /// The exit code and the output.
    record Result(int exitCode, String output) {
        private static final int TAIL_CHARACTERS = 1_000;

        List<String> failedChecks() {
            return output.lines().filter(line -> line.startsWith("   FAIL ")).toList();
        }

        /// The last lines of the output, short enough for a report.
        String tail() {
            return output.substring(Math.max(0, output.length() - TAIL_CHARACTERS));
        }
    }

    private Script(Path output, List<Integer> ports, Process process) {
        this.output = output;
        this.ports = ports;
        this.process = process;
    }

    /// @param directory an empty directory for its data
    /// @param variables environment variables
    /// @param options options of `balsa serve` for each member, in addition to those of the script
    static Script start(
            String name, Path directory, Map<String, String> variables, List<String> options)
            throws IOException {
        var output = directory.resolve("output.txt");
        var ports = FreePorts.choose(PORTS);
        var builder =
                new ProcessBuilder("bash", SCRIPTS.resolve(name).toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment()
                .put("PORTS", ports.stream().map(String::valueOf).collect(joining(" ")));
        builder.environment().putAll(variables);
        builder.environment().put("TMPDIR", directory.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("BALSA", launcher(directory, options).toString());

        builder.environment().put("DEADLINE_SECONDS", "" + Polling.TIMEOUT.toSeconds());
        return new Script(output, ports, builder.start());
    }

    /// The ports reserved for its members.
    List<Integer> ports() {
        return ports;
    }

    Result awaitExit() throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, SECONDS)) {
            throw new AssertionError("the script did not exit:\n" + output());
        }
        return new Result(process.exitValue(), output());
    }

    /// Sends SIGTERM.
    void terminate() {
        process.destroy();
    }

    String output() throws IOException {
        return Files.readString(output, UTF_8);
    }

    @Override
    public void close() {
        kill();
    }

    /// Kills the script if it runs. Its members then exit on their own.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private static Path launcher(Path directory, List<String> options) throws IOException {
        var launcher = directory.resolve("launcher");
        MemberCommand.writeLauncher(
                launcher,
                """
                if [ "$1" = serve ]; then
                  shift
                  set -- serve %s "$@"
                fi
                """
                        .formatted(String.join(" ", options)));
        return launcher;
    }
}
