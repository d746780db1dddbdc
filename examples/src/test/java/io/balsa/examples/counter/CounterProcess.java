package io.balsa.examples.counter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;

/// A member of the counter as a separate process.
final class CounterProcess implements AutoCloseable {
    private final Process process;
    private final Writer input;
    private final BufferedReader output;

    private CounterProcess(Process process) {
        this.process = process;
        input = process.outputWriter(UTF_8);
        output = process.inputReader(UTF_8);
    }

    static CounterProcess start(int id, String members, Path directory) throws IOException {
        var command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-classpath",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        Integer.toString(id),
                        members,
                        directory.toString());
        return new CounterProcess(
                new ProcessBuilder(command).redirectError(Redirect.DISCARD).start());
    }

    /// Types a line, and waits for the response.
    String type(String line) throws IOException {
        input.write(line + "\n");
        input.flush();
        var response = output.readLine();
        if (response == null) {
            throw new IOException("the process has ended");
        }
        return response;
    }

    /// Kills the process (SIGKILL), and waits for it to exit.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /// Terminates the process (SIGTERM), and returns its exit code.
    int terminate() throws InterruptedException {
        process.toHandle().destroy(); // Process.destroy would also close its input.
        return process.waitFor();
    }

    /// Closes its input, and returns its exit code.
    int end() throws IOException, InterruptedException {
        input.close();
        return process.waitFor();
    }

    @Override
    public void close() {
        kill();
    }
}
