package io.balsa.examples.matching;

import static java.util.Objects.requireNonNull;

import io.balsa.examples.matching.http.Address;
import io.balsa.examples.matching.machine.ExchangeState;
import io.balsa.raft.Consistency;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;

/// Members of an exchange in this process, with real sockets and real disks.
final class Cluster implements AutoCloseable {
    private static final int SNAPSHOT_ENTRIES = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path directory;
    private final String allMembers;
    private final SortedMap<MemberId, Address> addresses = new TreeMap<>();
    private final SortedMap<Integer, MatchingEngine> members = new TreeMap<>();
    private final Client client = new Client();

    Cluster(int size, Path directory) throws IOException {
        this.directory = directory;
        allMembers = FreePorts.members(size);
        for (var member : allMembers.split(",", -1)) {
            var parts = member.split("=", 2);
            addresses.put(MemberId.of(Long.parseLong(parts[0])), Address.parse(parts[1]));
        }
    }

    Address raftAddress(int id) {
        return addresses.getOrDefault(MemberId.of(id), new Address("nobody", 0));
    }

    /// Starts one of the initial members.
    void start(int id) throws IOException {
        start(id, allMembers);
    }

    /// Starts a member that waits to be added.
    void startAlone(int id) throws IOException {
        start(id, "");
    }

    private void start(int id, String initialMembers) throws IOException {
        var http = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var data = directory.resolve("member-" + id);
        var self = MemberId.of(id);
        members.put(
                id,
                MatchingEngine.start(
                        new MatchingEngine.Settings(
                                self,
                                http,
                                raftAddress(id),
                                initialMembers,
                                data,
                                SNAPSHOT_ENTRIES,
                                true)));
    }

    void stop(int id) {
        member(id).close();
        members.remove(id);
    }

    MatchingEngine member(int id) {
        var member = members.get(id);
        if (member == null) {
            throw new AssertionError("member %d does not run".formatted(id));
        }
        return member;
    }

    Client.Response post(int id, String path, String body)
            throws IOException, InterruptedException {
        return client.post(member(id).httpAddress(), path, body);
    }

    String get(int id, String path, String accept) throws IOException, InterruptedException {
        return client.send(member(id).httpAddress(), path, accept).body();
    }

    /// Retries the request until the group has a leader. Only for idempotent requests.
    JsonNode postUntilOk(int id, String path, String body) {
        var responses = new ArrayList<JsonNode>();
        Polling.until(
                "%s %s at member %d".formatted(path, body, id),
                () -> {
                    try {
                        var response = post(id, path, body);
                        if (response.status() == 200) {
                            responses.add(response.ok());
                        }
                        return response.status() == 200;
                    } catch (IOException | InterruptedException e) {
                        throw new AssertionError(e);
                    }
                });
        return responses.getFirst();
    }

    /// The leader, as soon as all running members know it.
    int awaitLeader() {
        Polling.until(
                "a leader that all know",
                () -> {
                    var leaders =
                            members.values().stream()
                                    .map(member -> member.node().state().leader())
                                    .distinct()
                                    .toList();
                    var leader = leaders.getFirst();
                    return leaders.size() == 1
                            && leader != null
                            && members.containsKey((int) leader.value());
                });
        var leader = members.values().iterator().next().node().state().leader();
        return (int) requireNonNull(leader).value();
    }

    /// Waits until the group tolerates the loss of any one member. A new group does not.
    void awaitAllVotersProven() {
        Polling.until(
                "a leader that counts on all",
                () ->
                        members.values().stream()
                                .anyMatch(member -> member.node().state().allVotersProven()));
    }

    /// The state of a member, including all earlier acknowledged writes.
    ExchangeState state(int id) throws Exception {
        var member = member(id);
        member.node().await().leader(TIMEOUT).get();
        return member.node().read(Consistency.LINEARIZABLE, member.exchange()::state).get();
    }

    @Override
    public void close() {
        members.values().forEach(MatchingEngine::close);
        client.close();
    }
}
