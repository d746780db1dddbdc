package io.balsa.scenarios;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toCollection;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.MemberHttpClient.State;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.netty.NettyChannelBuilder;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Three members as three processes, with clients that find the leader.
public final class Cluster implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final long CALL_SECONDS_MAX = 30;

    private final ClusterLayout layout;
    private final List<MemberProcess> members = new ArrayList<>();
    private final HttpClient http = MemberHttpClient.newClient();
    private boolean isKept;

    /// Starts all members.
    ///
    /// @param transport the protocol between members
    /// @param told additional configuration of each member
    Cluster(String transport, Told told) throws IOException {
        this(transport, told, MemberCommand.words());
    }

    /// Starts all members with the given command `balsa`.
    public Cluster(String transport, Told told, List<String> balsa) throws IOException {
        layout = ClusterLayout.create(MEMBERS, transport);
        for (var id = 1; id <= MEMBERS; id++) {
            members.add(layout.member(id, told.more(id, layout.home(id)), balsa));
        }
        for (var member : members) {
            member.start();
        }
    }

    /// Additional configuration of a member.
    public interface Told {
        /// In TOML, appended to its file.
        ///
        /// @param id of the member
        /// @param home the folder of its files, to which more can be added
        String more(int id, Path home) throws IOException;
    }

    /// The folder of a member's files.
    Path home(long id) {
        return layout.home(id);
    }

    /// @param id from 1
    MemberProcess member(long id) {
        return members.get((int) id - 1);
    }

    public List<MemberProcess> members() {
        return List.copyOf(members);
    }

    Optional<State> state(long id) throws InterruptedException {
        return http(id).state();
    }

    /// The same, as soon as the member answers.
    State awaitState(long id) throws Exception {
        return Polling.until("the state of member " + id, () -> state(id));
    }

    /// An HTTP client of one member.
    MemberHttpClient http(long id) {
        return new MemberHttpClient(http, member(id).clientPort());
    }

    /// Waits until one of `among` leads and the others of them agree.
    ///
    /// @return its id
    public long awaitLeader(List<MemberProcess> among) throws Exception {
        return Polling.until("members agree on a leader", () -> agreedLeader(among));
    }

    private Optional<Long> agreedLeader(List<MemberProcess> among) throws InterruptedException {
        var leaders = new TreeSet<Long>();
        var terms = new TreeSet<Long>();
        for (var member : among) {
            member.requireRunning();
            var state = state(member.id());
            leaders.add(state.map(State::leader).orElse(0L));
            terms.add(state.map(State::term).orElse(0L));
        }
        var isAgreed = leaders.size() == 1 && terms.size() == 1;
        var leader = leaders.first();
        var isAmong = among.stream().anyMatch(member -> member.id() == leader);
        return isAgreed && isAmong ? Optional.of(leader) : Optional.empty();
    }

    /// Writes through one member, and repeats that until the write is acknowledged.
    void write(long id, String key, String value, long serial) throws Exception {
        Polling.untilTrue(
                "member %d acknowledges %s".formatted(id, key),
                () -> tryWrite(id, key, value, serial));
    }

    /// Writes once. Returns whether the write was acknowledged.
    boolean tryWrite(long id, String key, String value, long serial) throws InterruptedException {
        return http(id).write(key, value, serial);
    }

    /// Waits until every member has applied exactly `pairs`.
    void awaitEverywhere(Map<String, String> pairs) throws Exception {
        for (var member : members) {
            Polling.untilTrue(
                    "member %d has %d pairs".formatted(member.id(), pairs.size()),
                    () -> state(member.id()).map(state -> state.kv().equals(pairs)).orElse(false));
        }
    }

    /// All pairs, read linearizably through one member, over gRPC.
    Map<String, String> linearizablePairs(long id) throws InterruptedException {
        var zero = ByteString.copyFrom(new byte[1]);
        var channel =
                NettyChannelBuilder.forAddress("127.0.0.1", member(id).clientPort())
                        .usePlaintext()
                        .build();
        try {
            var pairs = new TreeMap<String, String>();
            var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
            KVGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS_MAX, SECONDS)
                    .range(all)
                    .getKvsList()
                    .forEach(pair ->
                            pairs.put(
                                    pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8()));
            return pairs;
        } finally {
            channel.shutdownNow().awaitTermination(CALL_SECONDS_MAX, SECONDS);
        }
    }

    /// The members except one.
    List<MemberProcess> without(long id) {
        return members.stream()
                .filter(member -> member.id() != id)
                .collect(toCollection(ArrayList::new));
    }

    /// Keeps the data and logs of the members after [#close], and returns their directory.
    public Path keep() {
        isKept = true;
        return layout.folder();
    }

    /// The logs of all members. Also keeps their folder.
    String logs() throws IOException {
        var logs = new StringBuilder("kept in %s%n".formatted(keep()));
        for (var member : members) {
            logs.append("--- member %d%n%s".formatted(member.id(), member.log()));
        }
        return logs.toString();
    }

    /// Kills all running members.
    @Override
    public void close() throws IOException {
        members.forEach(MemberProcess::close);
        http.shutdownNow();
        http.close();
        if (!isKept) {
            try (var paths = Files.walk(layout.folder())) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
