package io.balsa.scenarios.hostile;

import io.balsa.scenarios.Polling;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs [Attacker] in its own JVM, with a low priority: it simulates other machines, so its CPU
/// time and garbage collections must not show in the latencies of the honest user.
final class AttackerProcess implements AutoCloseable {
    private final Path output;
    private final Process process;
    private int commands;

    /// @param attacks see [Attack#parse]
    /// @param ports the leader's first
    AttackerProcess(Path directory, String attacks, List<Integer> ports) throws IOException {
        output = directory.resolve("attacker.txt");
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-Xms256m",
                                "-Xmx768m",
                                "-classpath",
                                System.getProperty("java.class.path"),
                                Attacker.class.getName(),
                                attacks));
        command.addAll(0, lowestPriority());
        ports.forEach(port -> command.add(port.toString()));
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
    }

    /// On Linux, a thread of a member preempts it at once. After `nice`, it may have to wait for a
    /// time slice.
    private static List<String> lowestPriority() {
        return Files.isExecutable(Path.of("/usr/bin/chrt"))
                ? List.of("chrt", "--idle", "0")
                : List.of("nice");
    }

    /// Waits until the hostile users have logged in, or the last command has completed.
    void awaitReady() throws Exception {
        Polling.untilTrue(
                "the attacker is ready",
                () -> {
                    if (!process.isAlive()) {
                        throw new AssertionError(
                                "the attacker exited: " + Files.readString(output));
                    }
                    return lines(Attacker.DONE).size() > commands;
                });
    }

    void startAttacks() throws Exception {
        send("start");
    }

    void stopAttacks() throws Exception {
        send("stop");
    }

    /// A line for each attack in each phase so far.
    List<String> summaries() throws IOException {
        return lines(Attacker.SUMMARY);
    }

    List<String> violations() throws IOException {
        return lines(Attacker.VIOLATION);
    }

    private void send(String command) throws Exception {
        commands++;
        process.outputWriter().append(command).append('\n').flush();
        awaitReady();
    }

    private List<String> lines(String prefix) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
