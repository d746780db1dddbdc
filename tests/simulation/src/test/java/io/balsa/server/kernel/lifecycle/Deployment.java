package io.balsa.server.kernel.lifecycle;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MemberId;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Three machines that were set up in one way, and have a history. The first is in every cluster
/// that there has been, and has founded it.
final class Deployment {
    static final int KEYS = 12;

    /// The documented ways to configure a cluster.
    enum Way {
        /// `node_id`, `peers` and `bootstrap`, and `join` for later members.
        IDS,
        /// etcd's `--initial-cluster`, and the state `existing` for later members.
        LIST,
        /// `--join` and `--expect`.
        DISCOVERY,
        /// `balsa cluster init`.
        INIT
    }

    enum History {
        ALONE,
        GROWN,
        THREE,
        SHRUNK,
        FORCED,
        RESTORED;

        /// Whether the other machines are members of the first one's cluster.
        boolean hasPeers() {
            return this == GROWN || this == THREE;
        }
    }

    final SimulatedServer first;
    final List<SimulatedServer> others = new ArrayList<>();

    /// Puts back the first machine's data from before the last keys.
    final Runnable olderCopy;

    private final VirtualMembers members;
    private final Way way;
    private final Map<String, String> more;

    Deployment(VirtualMembers members, Way way, History history) throws Exception {
        this(members, way, history, Map.of());
    }

    /// @param more further settings of every member
    Deployment(VirtualMembers members, Way way, History history, Map<String, String> more)
            throws Exception {
        this.more = more;
        this.members = members;
        this.way = way;
        members.cluster().expectRefusals();
        var size = history == History.ALONE || history == History.GROWN ? 1 : 3;
        first = members.add(settings(1, size, history));
        for (var id = 2; id <= 3 && history != History.ALONE; id++) {
            others.add(members.add(settings(id, size, history)));
        }
        found(size);
        put(0, KEYS / 2);
        switch (history) {
            case ALONE, THREE, GROWN -> {}
            case SHRUNK -> others.forEach(this::remove);
            case FORCED -> {
                crash();
                first.forceNewCluster();
            }
            case RESTORED -> restore();
        }
        members.await(() -> serves(first));
        members.advance(Duration.ofSeconds(1));
        olderCopy = first.copyData();
        if (history == History.GROWN) {
            grow();
        }
        put(KEYS / 2, KEYS - 2);
        for (var member : all()) {
            if (member.isUp()) {
                var trigger = member.running().kernel().node().trigger();
                trigger.purge(members.await(trigger.snapshot()).index());
            }
        }
        put(KEYS - 2, KEYS);
        members.advance(Duration.ofSeconds(2));
    }

    List<SimulatedServer> all() {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    void crash() {
        all().forEach(SimulatedServer::crash);
    }

    Map<String, String> settings(int id, int size, History history) {
        var settings = VirtualMembers.settings(id, size, more);
        settings.put("internal.file_bytes", "20000");
        settings.put("internal.cache_bytes", "0");
        settings.put("autopilot.stabilization_secs", "1");
        if (way == Way.INIT) {
            settings.put("cluster.bootstrap", "false");
        } else if (way != Way.IDS) {
            settings.keySet()
                    .removeIf(key -> key.matches("node.node_id|cluster.(peers|bootstrap)"));
            settings.put("node.name", "m" + id);
        }
        if (way == Way.LIST) {
            settings.put("cluster.initial_members", list(Math.max(id, size), "m%1$d=http://%2$s"));
        } else if (way == Way.DISCOVERY) {
            settings.remove("cluster.join");
            settings.put("cluster.join_addrs", list(history == History.ALONE ? 1 : 3, "%2$s"));
            settings.put("cluster.expected_voters", "" + size);
        }
        return settings;
    }

    private static String list(int count, String format) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> format.formatted(id, SimulatedCluster.peerAddress(id)))
                .collect(joining(","));
    }

    private void found(int size) {
        var initial = size > 1 || way == Way.DISCOVERY ? all() : List.of(first);
        initial.forEach(SimulatedServer::start);
        if (way == Way.INIT) {
            var voters = new TreeMap<MemberId, String>();
            initial.forEach(
                    each -> voters.put(each.id(), each.config().node().advertised().toString()));
            members.await(first.running().kernel().membership().admin().bootstrap(voters));
        }
        if (size == 1) {
            members.runUntil(first::isUp);
            others.forEach(SimulatedServer::crash);
        }
        members.await(() -> serves(first));
    }

    private void grow() {
        for (var next : others) {
            if (way != Way.DISCOVERY) {
                var url = "http://" + next.config().node().advertised();
                cluster().memberAdd(MemberAddRequest.newBuilder().addPeerURLs(url).build());
            }
            next.start();
            members.await(
                    () -> next.isUp() && next.state().committed().membership().isVoter(next.id()));
            members.advance(Duration.ofSeconds(2));
        }
    }

    void remove(SimulatedServer member) {
        members.advance(Duration.ofSeconds(3));
        cluster().memberRemove(MemberRemoveRequest.newBuilder().setID(member.id().value()).build());
        members.advance(Duration.ofSeconds(1));
        member.switchOff();
    }

    private ClusterGrpc.ClusterBlockingStub cluster() {
        return ClusterGrpc.newBlockingStub(members.channel(first));
    }

    private void restore() throws Exception {
        members.advance(Duration.ofSeconds(1));
        crash();
        restore(first, List.of(first), RestoredStore.Options.DEFAULT);
        // It may expect the other machines, which here lose their data only until it has met them.
        var copies = others.stream().map(SimulatedServer::copyData).toList();
        if (way == Way.DISCOVERY) {
            others.forEach(SimulatedServer::wipe);
            others.forEach(SimulatedServer::start);
        }
        first.start();
        members.runUntil(first::isUp);
        others.forEach(SimulatedServer::crash);
        copies.forEach(Runnable::run);
    }

    /// Replaces the data of `member` by the cluster's, as one of the `voters` of a new cluster.
    void restore(
            SimulatedServer member, List<SimulatedServer> voters, RestoredStore.Options options)
            throws IOException {
        var predecessor = member.identity();
        var addresses = new TreeMap<MemberId, String>();
        for (var voter : voters) {
            var address = voter.config().node().advertised().toString();
            addresses.put(voters.size() == 1 ? MemberId.of(1) : voter.id(), address);
        }
        member.crash();
        member.wipe();
        member.disk().powerOn();
        var content = members.cluster().ledger().store().content();
        member.restore(
                new RestoredStore(content, options, Progress.IGNORED), addresses, predecessor);
    }

    private void put(int from, int to) {
        for (var number = from; number < to; number++) {
            KVGrpc.newBlockingStub(members.channel(first))
                    .put(
                            PutRequest.newBuilder()
                                    .setKey(key(number))
                                    .setValue(value(number))
                                    .build());
        }
    }

    private static ByteString key(int number) {
        return copyFromUtf8("key" + number);
    }

    private static ByteString value(int number) {
        return copyFromUtf8("%05d".formatted(number).repeat(1_000));
    }

    /// Whether it serves linearizable reads.
    boolean serves(SimulatedServer member) {
        return member.isUp() && member.state().leader() != null && read(member, -1) != Read.FAILS;
    }

    enum Read {
        RIGHT,
        WRONG,
        FAILS
    }

    /// The outcomes of reading every key that was written.
    List<Read> readAll(SimulatedServer member) {
        return IntStream.range(0, KEYS).mapToObj(number -> read(member, number)).toList();
    }

    private Read read(SimulatedServer member, int number) {
        try {
            var found =
                    KVGrpc.newBlockingStub(members.channel(member))
                            .withDeadline(members.deadlineAfter(Duration.ofMillis(100)))
                            .range(RangeRequest.newBuilder().setKey(key(number)).build());
            return found.getCount() == 1 && found.getKvs(0).getValue().equals(value(number))
                    ? Read.RIGHT
                    : Read.WRONG;
        } catch (StatusRuntimeException _) {
            return Read.FAILS;
        }
    }
}
