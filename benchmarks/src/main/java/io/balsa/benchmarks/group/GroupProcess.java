package io.balsa.benchmarks.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A contender in a separate process that responds to lines of input: [GroupMain], [HostMain], or
/// any executable that speaks the same protocol.
record GroupProcess(Process process, Writer requests, BufferedReader responses)
        implements AutoCloseable {
    /// Otherwise Logback would report that another module has a configuration as well.
    private static final String QUIET_LOGS =
            "-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener";

    private static final int CLOSE_SECONDS_MAX = 10;

    /// The command that runs a main class on the same JDK as this process.
    static List<String> java(String javaOptions, String classPath) {
        var command = new ArrayList<String>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(List.of(javaOptions.split(" ")));
        command.addAll(List.of(QUIET_LOGS, "-cp", classPath));
        return command;
    }

    static GroupProcess launch(List<String> command) throws IOException {
        var process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        return new GroupProcess(process, process.outputWriter(UTF_8), process.inputReader(UTF_8));
    }

    void send(String line) throws IOException {
        requests.write(line + "\n");
        requests.flush();
    }

    /// Stops the process by closing its standard input.
    @Override
    public void close() throws IOException {
        requests.close();
        try {
            if (!process.waitFor(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    String receive() throws IOException {
        var line = responses.readLine();
        if (line == null) {
            throw new EOFException("a contender has exited; see its output above");
        }
        return line;
    }
}
