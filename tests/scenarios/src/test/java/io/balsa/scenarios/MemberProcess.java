package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// One member as a process that can be killed, paused and restarted with the same data.
public final class MemberProcess implements AutoCloseable {
    private static final long END_SECONDS_MAX = 60;
    private static final int LAST_LINES = 3;

    private final int id;
    private final int clientPort;
    private final Path folder;
    private final List<String> balsa;
    private @Nullable Process process;

    /// @param folder contains `balsa.toml`; the log is written next to it
    /// @param balsa the command `balsa`, without arguments
    public MemberProcess(int id, int clientPort, Path folder, List<String> balsa) {
        this.id = id;
        this.clientPort = clientPort;
        this.folder = folder;
        this.balsa = balsa;
    }

    public int id() {
        return id;
    }

    public int clientPort() {
        return clientPort;
    }

    /// Starts the process. Its log is appended to that of the last run. Its input is a pipe from
    /// this process, so that it ends when this process ends.
    public void start() throws IOException {
        var command = new ArrayList<>(balsa);
        command.addAll(
                List.of(
                        "serve",
                        "--config",
                        folder.resolve("balsa.toml").toString(),
                        "--exit-on-stdin-eof"));
        process =
                new ProcessBuilder(command)
                        .directory(Files.createDirectories(workingFolder()).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(logFile()))
                        .start();
    }

    /// Kills the process (SIGKILL), and waits until it has ended.
    public void kill() throws InterruptedException {
        running().destroyForcibly();
        awaitEnd();
    }

    /// Asks the process to end (SIGTERM), and returns its exit code.
    public int terminate() throws InterruptedException {
        running().destroy();
        return awaitEnd();
    }

    /// Pauses the process (SIGSTOP). Its connections stay open.
    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /// Continues the process (SIGCONT).
    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    /// The working folder, in which it should not write anything.
    Path workingFolder() {
        return folder.resolve("somewhere");
    }

    /// The log of all its runs.
    public String log() throws IOException {
        return Files.exists(logFile().toPath())
                ? Files.readString(logFile().toPath(), UTF_8)
                : "(no log)";
    }

    /// Kills the process if it runs.
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /// Fails if the process has ended by itself.
    public void requireRunning() {
        if (!running().isAlive()) {
            throw new AssertionError(
                    "member %d has ended with %d; its last words: %s"
                            .formatted(id, running().exitValue(), lastWords()));
        }
    }

    private String lastWords() {
        try {
            var lines = log().lines().filter(line -> !line.strip().startsWith("at ")).toList();
            return String.join(
                    " ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException unreadable) {
            return "(%s)".formatted(unreadable.getMessage());
        }
    }

    private void signal(String name) throws IOException, InterruptedException {
        var pid = Long.toString(running().pid());
        var exitCode = new ProcessBuilder("kill", "-" + name, pid).start().waitFor();
        if (exitCode != 0) {
            throw new IOException("kill -%s %s ended with %d".formatted(name, pid, exitCode));
        }
    }

    private int awaitEnd() throws InterruptedException {
        if (!running().waitFor(END_SECONDS_MAX, SECONDS)) {
            throw new AssertionError("member %d does not end".formatted(id));
        }
        return running().exitValue();
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("member %d was never started".formatted(id));
        }
        return process;
    }

    private File logFile() {
        return folder.resolve("log.txt").toFile();
    }
}
