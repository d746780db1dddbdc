package io.balsa.scenarios.docs;

import static org.junit.jupiter.api.Assumptions.abort;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.Polling;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A reader's terminal: a shell in an empty directory, with `balsa` there and on the `PATH`.
///
/// The shell exits at the first command that fails, and when this process does. Its background jobs
/// exit with it. Each documented port, such as 2379 or 22380, is replaced by a free one in all
/// commands and expected output.
final class ShellSession implements AutoCloseable {
    /// A step may start a dozen JVMs in sequence.
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

    private static final Path SCRIPTS = Path.of("src/test/resources/io/balsa/scenarios/docs");
    private static final Pattern PORT = Pattern.compile("\\b\\d{1,2}3(?:79|80|81)\\b");

    /// A member in the background may log just after output that ends without a line break.
    private static final Pattern LOG_WITHIN_LINE =
            Pattern.compile("(?<=\\S)(?=\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z [A-Z]{4,5} )");

    /// The exit code of `require` in `helpers.sh`.
    private static final int SKIPPED = 77;

    private final Map<String, Integer> ports = new HashMap<>();
    private final Path directory;
    private final Path output;
    private final Process shell;
    private int steps;

    /// @param directory an empty directory
    ShellSession(Path directory) throws IOException {
        this.directory = directory;
        this.output = directory.resolve("output.txt");
        var home = Files.createDirectory(directory.resolve("home"));
        var launcher = home.resolve("balsa");
        Files.writeString(launcher, withFreePorts(script("launcher.sh")));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        var java = MemberCommand.words().stream().map("'%s'"::formatted).collect(joining(" "));
        Files.writeString(directory.resolve("java.sh"), "exec %s \"$@\"%n".formatted(java));
        this.shell =
                new ProcessBuilder("bash", "-e", "-o", "pipefail")
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        type(withFreePorts(script("helpers.sh")));
    }

    /// Runs a command, and waits until it has returned and all expected lines have appeared. They
    /// may appear in any order, because background jobs print at any time.
    void run(String command, List<String> expected) throws Exception {
        var patterns = expected.stream().map(this::withFreePorts).map(Page::pattern).toList();
        var missing = new ArrayList<>(patterns);
        var done = "[step %d done]".formatted(++steps);
        missing.add(Page.pattern(done));
        var start = lines().size();
        var file = Files.writeString(directory.resolve("step.sh"), withFreePorts(command) + "\n");
        type("source '%s' < /dev/null%nprintf '\\n%s\\n'".formatted(file, done));
        try {
            Polling.untilTrue(
                    "the expected output", STEP_TIMEOUT, () -> hasPrinted(missing, start));
        } catch (AssertionError failure) {
            var printed = lines().stream().skip(start).collect(joining("\n"));
            throw new AssertionError(
                    "%s%ncommand: %s%nexpected: %s%nprinted:%n%s"
                            .formatted(failure.getMessage(), command, expected, printed),
                    failure);
        }
    }

    /// Replaces the documented ports in `text`, each always by the same free port.
    private String withFreePorts(String text) {
        return PORT.matcher(text)
                .replaceAll(port ->
                        ports.computeIfAbsent(port.group(), _ -> FreePorts.one()).toString());
    }

    /// The complete lines that have been printed so far.
    List<String> lines() throws IOException {
        var printed = new String(Files.readAllBytes(output), UTF_8);
        var text = LOG_WITHIN_LINE.matcher(printed).replaceAll("\n");
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    private boolean hasPrinted(List<Pattern> expected, int start) throws IOException {
        if (!shell.isAlive()) {
            if (shell.exitValue() == SKIPPED) {
                abort(lines().getLast());
            }
            throw new AssertionError("exit code " + shell.exitValue());
        }
        var missing = new ArrayList<>(expected);
        for (var line : lines().stream().skip(start).toList()) {
            missing.stream()
                    .filter(pattern -> pattern.matcher(line).matches())
                    .findFirst()
                    .ifPresent(missing::remove);
        }
        return missing.isEmpty();
    }

    private void type(String text) throws IOException {
        var input = shell.outputWriter(UTF_8);
        input.write(text + "\n");
        input.flush();
    }

    private static String script(String name) throws IOException {
        return Files.readString(SCRIPTS.resolve(name));
    }

    /// Kills the shell and everything that still runs in it.
    @Override
    public void close() {
        var processes = shell.descendants().toList();
        shell.destroyForcibly().onExit().join();
        processes.forEach(ProcessHandle::destroyForcibly);
    }
}
