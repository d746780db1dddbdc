package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.network.FreePorts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// One member of a [Cluster]: a process that can be killed, paused, reconfigured and restarted on
/// the same data. Configuration changes take effect at the next start.
///
/// [#start], [#kill], [#pause] and [#resume] do nothing if the member is not in a state that they
/// apply to, so that faults can overlap.
public final class MemberProcess {
    private static final long EXIT_TIMEOUT_SECONDS = 90;
    private static final int ERROR_LINES = 3;

    private final int id;
    private final Path home;
    private final HttpClient http;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private List<String> command = MemberCommand.words();
    private String host = "127.0.0.1";
    private int clientPort = FreePorts.one();
    private int peerPort = FreePorts.one();

    /// Null until the test starts the member, and after the test has stopped it.
    private volatile @Nullable Process process;

    private boolean isPaused;

    MemberProcess(int id, Path home, HttpClient http) {
        this.id = id;
        this.home = home;
        this.http = http;
        set("node.node_id", id);
        set("node.data_dir", dataDirectory());
    }

    /// Formats peer addresses as `1=host:port,2=host:port`.
    public static String peerList(List<MemberProcess> members) {
        return members.stream().map(it -> it.id + "=" + it.peerAddress()).collect(joining(","));
    }

    public int id() {
        return id;
    }

    /// The directory for the member's log, its data directory and any other files.
    public Path home() {
        return home;
    }

    public Path dataDirectory() {
        return home.resolve("data");
    }

    /// The working directory, to which the member must not write.
    Path workingDirectory() {
        return home.resolve("cwd");
    }

    public int clientPort() {
        return clientPort;
    }

    public int peerPort() {
        return peerPort;
    }

    public String clientAddress() {
        return host + ":" + clientPort;
    }

    public String peerAddress() {
        return host + ":" + peerPort;
    }

    public MemberHttpClient http() {
        return new MemberHttpClient(http, clientAddress());
    }

    /// Sets a configuration key, as `--set` does.
    public MemberProcess set(String key, Object value) {
        settings.put(key, value.toString());
        return this;
    }

    /// Sets `cluster.peers` to these members, except for this one.
    public MemberProcess usePeers(List<MemberProcess> members) {
        var peers = members.stream().filter(member -> member.id != id).toList();
        return peers.isEmpty() ? this : set("cluster.peers", peerList(peers));
    }

    /// Sets the command for the next start.
    ///
    /// @param command the `balsa` command without arguments; by default [MemberCommand#words]
    public MemberProcess useCommand(List<String> command) {
        this.command = command;
        return this;
    }

    public MemberProcess useHost(String host) {
        this.host = host;
        return this;
    }

    public MemberProcess useClientPort(int port) {
        clientPort = port;
        return this;
    }

    public MemberProcess usePeerPort(int port) {
        peerPort = port;
        return this;
    }

    /// Runs `balsa serve`. The member exits with this JVM, which holds its standard input.
    public void start() throws IOException {
        start(configured("serve", "--exit-on-stdin-eof"));
    }

    /// Runs another command of `balsa` with this member's settings, to its end.
    public void run(String... arguments) throws IOException {
        ShellCommand.run(configured(arguments));
    }

    private List<String> configured(String... arguments) {
        var words = new ArrayList<>(command);
        words.addAll(List.of(arguments));
        words.add("--set=node.listen_addr=" + peerAddress());
        words.add("--set=http.listen_addr=" + clientAddress());
        settings.forEach((key, value) -> words.add("--set=%s=%s".formatted(key, value)));
        return words;
    }

    /// Runs any command as this member. Its output is appended to the log.
    public void start(List<String> commandLine) throws IOException {
        if (process == null) {
            process =
                    new ProcessBuilder(commandLine)
                            .directory(Files.createDirectories(workingDirectory()).toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.appendTo(logFile().toFile()))
                            .start();
        }
    }

    /// Whether the test expects the process to be alive. It may be paused.
    public boolean isStarted() {
        return process != null;
    }

    public boolean isPaused() {
        return isPaused;
    }

    public long pid() {
        return started().pid();
    }

    /// Writes a line to standard input.
    public void sendLine(String line) throws IOException {
        started().outputWriter(UTF_8).append(line).append('\n').flush();
    }

    /// Sends SIGKILL, and waits for the process to exit.
    public void kill() throws InterruptedException {
        if (isStarted()) {
            started().destroyForcibly();
            awaitExit();
        }
    }

    /// Sends SIGTERM, and returns the exit code.
    public int terminate() throws InterruptedException {
        requestShutdown();
        return awaitExit();
    }

    /// Sends SIGTERM without waiting. Standard input stays open, so only the signal can stop it.
    public void requestShutdown() {
        started().toHandle().destroy();
    }

    /// Waits for an exit that the test expects, and returns the exit code.
    public int awaitExit() throws InterruptedException {
        var exiting = started();
        if (!exiting.waitFor(EXIT_TIMEOUT_SECONDS, SECONDS)) {
            throw new AssertionError("member %d did not exit".formatted(id));
        }
        process = null;
        isPaused = false;
        return exiting.exitValue();
    }

    /// Sends SIGSTOP. Connections stay open.
    public void pause() throws IOException {
        if (isStarted() && !isPaused) {
            ShellCommand.run("kill -STOP " + pid());
            isPaused = true;
        }
    }

    /// Sends SIGCONT.
    public void resume() throws IOException {
        if (isPaused) {
            ShellCommand.run("kill -CONT " + pid());
            isPaused = false;
        }
    }

    /// Fails if the process has exited although the test did not stop it.
    public void requireRunning() {
        var expected = process;
        if (expected != null && !expected.isAlive()) {
            throw new AssertionError(
                    "member %d exited with %d:%n%s"
                            .formatted(id, expected.exitValue(), logTail(ERROR_LINES)));
        }
    }

    /// The output of all runs so far.
    public String log() {
        try {
            return Files.exists(logFile()) ? new String(Files.readAllBytes(logFile()), UTF_8) : "";
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The last lines of the log, without stack traces.
    String logTail(int count) {
        var lines = log().lines().filter(line -> !line.strip().startsWith("at ")).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
    }

    private Process started() {
        return Objects.requireNonNull(process, () -> "member %d is not started".formatted(id));
    }

    private Path logFile() {
        return home.resolve("log.txt");
    }
}
