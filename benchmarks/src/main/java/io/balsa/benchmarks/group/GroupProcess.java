package io.balsa.benchmarks.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A contender in a separate process: a [Contender] in [GroupMain], or any executable that speaks
/// the same line protocol.
record GroupProcess(
        String name, String setUp, Process process, Writer commands, BufferedReader responses)
        implements AutoCloseable {
    /// Otherwise Logback would report that another module has a configuration as well.
    private static final String QUIET_LOGS =
            "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener";

    private static final int CLOSE_SECONDS_MAX = 10;

    /// Runs a [Contender] on the same JDK as this process.
    static GroupProcess startJava(String name, Path directory, String javaOptions, String classPath)
            throws IOException {
        var command = new ArrayList<String>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(List.of(javaOptions.split(" ")));
        command.add(QUIET_LOGS);
        command.addAll(List.of("-cp", classPath));
        command.addAll(
                List.of(GroupMain.class.getName(), name.split("@", -1)[0], directory.toString()));
        return start(name, command);
    }

    /// Returns once the contender has a leader.
    static GroupProcess start(String name, List<String> command) throws IOException {
        var process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var responses = process.inputReader(UTF_8);
        var setUp = line(responses);
        line(responses);
        return new GroupProcess(name, setUp, process, process.outputWriter(UTF_8), responses);
    }

    Measurement take(GroupMain.Turn turn) throws IOException {
        commands.write(turn.line() + "\n");
        commands.flush();
        return Measurement.parse(line(responses));
    }

    /// Stops the process by closing its standard input.
    @Override
    public void close() throws IOException {
        commands.close();
        try {
            if (!process.waitFor(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static String line(BufferedReader responses) throws IOException {
        var line = responses.readLine();
        if (line == null) {
            throw new EOFException("a contender has exited; see its output above");
        }
        return line;
    }
}
