package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A shell into which a test types commands, as a person does who reads what they print. It ends at
/// the first command that fails, and with this process. What runs in the background ends with it.
final class ShellSession implements AutoCloseable {
    /// Several commands take longer than the single events that tests wait for.
    private static final Duration PATIENCE = Polling.PATIENCE.multipliedBy(3);

    private final Path output;
    private final Process shell;

    /// @param folder the working folder
    /// @param output the file for all that is printed
    ShellSession(Path folder, Path output) throws IOException {
        this.output = output;
        this.shell =
                new ProcessBuilder("bash", "-e")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        write(List.of("trap 'kill $(jobs -p) || true' EXIT"));
    }

    /// Types commands, and waits until there is a new line for each of `expected`, in any order:
    /// commands in the background print when they like.
    void type(List<String> commands, List<Pattern> expected) throws Exception {
        var linesBefore = lines().size();
        write(commands);
        try {
            Polling.untilTrue(
                    "%s prints %s".formatted(commands, expected),
                    PATIENCE,
                    () -> {
                        var lines = lines();
                        var isThere = hasAll(lines.subList(linesBefore, lines.size()), expected);
                        if (!isThere && !shell.isAlive()) {
                            throw new AssertionError("one has failed of " + commands);
                        }
                        return isThere;
                    });
        } catch (AssertionError failure) {
            throw new AssertionError(
                    "%s; all output:%n%s".formatted(failure.getMessage(), output()), failure);
        }
    }

    private void write(List<String> commands) throws IOException {
        var input = shell.outputWriter(UTF_8);
        input.write(String.join("\n", commands) + "\n");
        input.flush();
    }

    private static boolean hasAll(List<String> lines, List<Pattern> expected) {
        var missing = new ArrayList<>(expected);
        for (var line : lines) {
            missing.stream()
                    .filter(pattern -> pattern.matcher(line).matches())
                    .findFirst()
                    .ifPresent(missing::remove);
        }
        return missing.isEmpty();
    }

    /// The whole lines that were printed so far.
    private List<String> lines() throws IOException {
        var text = output();
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /// All that was printed so far.
    String output() throws IOException {
        return Files.readString(output, UTF_8);
    }

    /// Kills the shell and what still runs in it.
    @Override
    public void close() {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly().onExit().join();
    }
}
