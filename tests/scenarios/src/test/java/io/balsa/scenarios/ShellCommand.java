package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;

/// Runs short system commands.
public final class ShellCommand {
    private ShellCommand() {}

    /// Runs a command to completion, and returns its output.
    ///
    /// @throws IOException when the command fails, with its output
    public static String run(List<String> words) throws IOException {
        var process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        var exitCode = process.onExit().join().exitValue();
        if (exitCode != 0) {
            throw new IOException(
                    "%s exited with %d: %s".formatted(String.join(" ", words), exitCode, output));
        }
        return output;
    }

    /// Runs a command whose arguments contain no spaces.
    public static String run(String words) throws IOException {
        return run(List.of(words.split(" ", -1)));
    }
}
