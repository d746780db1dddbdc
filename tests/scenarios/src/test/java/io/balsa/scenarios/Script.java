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

    private static final long END_SECONDS_MAX = 240;

    /// More than any script gives its members.
    private static final int PORTS = 16;

    private final Path output;
    private final List<Integer> ports;
    private final Process process;

    /// The exit code and the output.
    record Result(int exitCode, String output) {
        private static final int END_CHARACTERS = 1_000;

        List<String> failedChecks() {
            return output.lines().filter(line -> line.contains("WRONG")).toList();
        }

        /// The last lines of the output, short enough for a report.
        String end() {
            return output.substring(Math.max(0, output.length() - END_CHARACTERS));
        }
    }

    private Script(Path output, List<Integer> ports, Process process) {
        this.output = output;
        this.ports = ports;
        this.process = process;
    }

    /// @param folder the folder for its data, empty
    /// @param variables environment variables
    /// @param options options of `balsa serve` for each member, in addition to those of the script
    static Script start(
            String name, Path folder, Map<String, String> variables, List<String> options)
            throws IOException {
        var output = folder.resolve("output.txt");
        var ports = FreePorts.choose(PORTS);
        var builder =
                new ProcessBuilder("bash", SCRIPTS.resolve(name).toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment()
                .put("PORTS", ports.stream().map(String::valueOf).collect(joining(" ")));
        builder.environment().putAll(variables);
        builder.environment().put("TMPDIR", folder.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("BALSA", launcher(folder, options).toString());

        builder.environment().put("DEADLINE_SECONDS", "" + Polling.PATIENCE.toSeconds());
        return new Script(output, ports, builder.start());
    }

    /// What it may give to its members.
    List<Integer> ports() {
        return ports;
    }

    Result awaitEnd() throws IOException, InterruptedException {
        if (!process.waitFor(END_SECONDS_MAX, SECONDS)) {
            throw new AssertionError("the script does not end:\n" + output());
        }
        return new Result(process.exitValue(), output());
    }

    /// Asks the script to end (SIGTERM).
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

    /// Kills the script if it runs. Its members then end by themselves.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private static Path launcher(Path folder, List<String> options) throws IOException {
        var launcher = folder.resolve("launcher");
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
