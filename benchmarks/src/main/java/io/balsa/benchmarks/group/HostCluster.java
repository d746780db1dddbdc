package io.balsa.benchmarks.group;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The three processes of a [HostContender]; see [HostMain] for what they respond to.
final class HostCluster implements AutoCloseable {
    private static final int SIZE = 3;
    private static final int POLL_MILLIS = 200;
    private static final long ELECTION_NANOS_MAX = MINUTES.toNanos(2);

    private final String contender;
    private final int groups;
    private final List<List<String>> commands = new ArrayList<>();
    private final List<GroupProcess> processes = new ArrayList<>();

    /// @param java the command of a JVM with the contender on its class path
    HostCluster(String contender, int groups, List<String> java, Path directory)
            throws IOException {
        this.contender = contender;
        this.groups = groups;
        var ports = String.join(",", freePorts());
        for (var id = 1; id <= SIZE; id++) {
            var command = new ArrayList<>(java);
            command.addAll(List.of(HostMain.class.getName(), contender, "" + id, ports));
            command.addAll(List.of("" + groups, directory.resolve("host-" + id).toString()));
            commands.add(command);
        }
    }

    private static List<String> freePorts() throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        try {
            while (sockets.size() < SIZE) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(socket -> "" + socket.getLocalPort()).toList();
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    String contender() {
        return contender;
    }

    int groups() {
        return groups;
    }

    /// Starts the processes, and waits until every group has a leader.
    void start() throws IOException, InterruptedException {
        for (var command : commands) {
            processes.add(GroupProcess.launch(command));
        }
        awaitLeaders();
    }

    /// Waits until every group has a leader, and returns how many each process has.
    List<Long> awaitLeaders() throws IOException, InterruptedException {
        var deadline = System.nanoTime() + ELECTION_NANOS_MAX;
        while (true) {
            var leaders = requestAll("leaders").stream().map(List::getFirst).toList();
            if (leaders.stream().mapToLong(Long::longValue).sum() >= groups) {
                return leaders;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(
                        "after two minutes, the processes of %s lead %s of %d groups"
                                .formatted(contender, leaders, groups));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /// Spreads the clients over the processes, in proportion to the groups that they lead.
    List<List<Long>> load(GroupMain.Turn turn) throws IOException, InterruptedException {
        var leaders = awaitLeaders();
        for (var i = 0; i < processes.size(); i++) {
            var clients = Math.round((float) turn.clients() * leaders.get(i) / groups);
            var share = new GroupMain.Turn(clients, turn.nanos(), turn.valueBytes());
            processes.get(i).send("load " + share.line());
        }
        return responses(processes);
    }

    /// Sends the request to all processes at once, and returns their responses.
    List<List<Long>> requestAll(String request) throws IOException {
        for (var process : processes) {
            process.send(request);
        }
        return responses(processes);
    }

    /// Returns once one process has written to every group.
    void writeToEveryGroup() throws IOException {
        var writer = processes.getFirst();
        writer.send("write-all");
        var written = responses(List.of(writer)).getFirst().getFirst();
        if (written != groups) {
            throw new IOException("only %d of %d groups took a write".formatted(written, groups));
        }
    }

    private static List<List<Long>> responses(List<GroupProcess> processes) throws IOException {
        var responses = new ArrayList<List<Long>>();
        for (var process : processes) {
            responses.add(Stream.of(process.receive().split(" ", -1)).map(Long::valueOf).toList());
        }
        return responses;
    }

    /// Kills a process (SIGKILL), by its position in the responses.
    void kill(int position) {
        processes.remove(position).process().destroyForcibly().onExit().join();
    }

    /// Kills all processes. They can be started again.
    void killAll() {
        while (!processes.isEmpty()) {
            kill(0);
        }
    }

    @Override
    public void close() {
        killAll();
    }
}
