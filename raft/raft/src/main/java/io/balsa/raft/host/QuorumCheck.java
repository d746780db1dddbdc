package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Finds out whether a group has a quorum without a replica, or all groups without a drained host.
/// Thread-safe.
///
/// The host asks the other voters' hosts directly, for many groups in one message, so no quiescent
/// group wakes up. A drained host confirms nothing, and a host is drained before it asks. So of two
/// hosts that a group cannot spare together, at most one succeeds.
final class QuorumCheck {
    // The first byte of a message. The round and the probes follow.
    static final byte REQUEST = 1;
    static final byte RESPONSE = 2;

    private static final int PROBE_BYTES = 3 * Long.BYTES;
    private static final int PROBES_PER_MESSAGE_MAX = 1_024;

    private final HostResources shared;
    private final Replicas<?> replicas;

    // Guarded by this.
    private long lastRound;
    private long round;
    private final Map<GroupId, Long> neededIndexes = new HashMap<>();
    private final Set<Probe> confirmed = new HashSet<>();
    private final Map<Long, Poll> polls = new HashMap<>();

    /// A question to the voters of one group.
    private record Poll(int voters, Set<Probe> working, CompletableFuture<Boolean> hasMajority) {}

    /// Whether `member` works, and has the log up to `index`.
    private record Probe(GroupId group, MemberId member, long index) {}

    /// @param firstRound differs from those before a restart
    QuorumCheck(HostResources shared, Replicas<?> replicas, long firstRound) {
        this.shared = shared;
        this.replicas = replicas;
        round = firstRound;
        lastRound = firstRound;
    }

    /// Forgets all responses.
    synchronized void reset() {
        round = ++lastRound;
        neededIndexes.clear();
        confirmed.clear();
    }

    /// Asks `voters` once whether they work. A leader knows only that they did a moment ago.
    ///
    /// @param own the state of this host's replica
    /// @param timeout completes when the responses are no longer awaited
    /// @return whether a majority of them does
    CompletableFuture<Boolean> hasMajority(
            RaftState own, Set<MemberId> voters, CompletableFuture<?> timeout) {
        var poll = new Poll(voters.size(), new HashSet<>(), new CompletableFuture<>());
        var ofRound = begin(poll);
        for (var voter : voters) {
            var probe = new Probe(own.group(), voter, 0);
            if (!voter.equals(own.member())) {
                send(ReplicaIds.hostOf(voter), REQUEST, ofRound, List.of(probe));
            } else if (works(probe)) {
                confirm(ofRound, List.of(probe));
            }
        }
        var unused = timeout.thenRun(() -> end(ofRound).hasMajority.complete(false));
        return poll.hasMajority;
    }

    private synchronized long begin(Poll poll) {
        polls.put(++lastRound, poll);
        return lastRound;
    }

    private synchronized Poll end(long ofRound) {
        return requireNonNull(polls.remove(ofRound));
    }

    /// Returns the groups that have not shown a quorum since the last [#reset], and asks again for
    /// them.
    synchronized List<GroupId> poll() {
        var lacking = new ArrayList<GroupId>();
        var requests = new TreeMap<MemberId, List<Probe>>();
        for (var replica : replicas.running()) {
            var state = replica.state();
            var index =
                    neededIndexes.computeIfAbsent(replica.group(), group -> state.commitIndex());
            var probes =
                    state.membership().voters().stream()
                            .filter(voter -> !voter.equals(state.member()))
                            .map(voter -> new Probe(replica.group(), voter, index))
                            .toList();
            var working = probes.stream().filter(confirmed::contains).map(Probe::member).toList();
            if (state.membership().isVoter(state.member())
                    && !state.membership().isQuorum(working)) {
                lacking.add(replica.group());
                probes.forEach(probe ->
                        requests.computeIfAbsent(
                                        ReplicaIds.hostOf(probe.member), host -> new ArrayList<>())
                                .add(probe));
            }
        }
        requests.forEach((host, probes) -> send(host, REQUEST, round, probes));
        lacking.sort(Comparator.comparingLong(GroupId::value));
        return lacking;
    }

    private void send(MemberId host, byte kind, long ofRound, List<Probe> probes) {
        for (var first = 0; first < probes.size(); first += PROBES_PER_MESSAGE_MAX) {
            var part =
                    probes.subList(first, Math.min(probes.size(), first + PROBES_PER_MESSAGE_MAX));
            var bytes =
                    ByteBuffer.allocate(1 + Long.BYTES + part.size() * PROBE_BYTES)
                            .put(kind)
                            .putLong(ofRound);
            part.forEach(probe ->
                    bytes.putLong(probe.group.value())
                            .putLong(probe.member.value())
                            .putLong(probe.index));
            shared.link().send(host, new PeerMessage.Application(bytes.flip()));
        }
    }

    /// @param bytes what follows `kind`
    void receive(MemberId host, byte kind, ByteBuffer bytes) {
        if (bytes.remaining() % PROBE_BYTES != Long.BYTES) {
            return;
        }
        var ofRound = bytes.getLong();
        var probes = new ArrayList<Probe>();
        while (bytes.hasRemaining()) {
            probes.add(
                    new Probe(
                            new GroupId(bytes.getLong()),
                            MemberId.of(Math.max(1, bytes.getLong())),
                            bytes.getLong()));
        }
        if (kind == REQUEST) {
            send(host, RESPONSE, ofRound, probes.stream().filter(this::works).toList());
        } else {
            confirm(ofRound, probes);
        }
    }

    private synchronized void confirm(long ofRound, List<Probe> probes) {
        if (ofRound == round) {
            confirmed.addAll(probes);
        }
        var poll = polls.get(ofRound);
        if (poll != null && poll.working.addAll(probes) && poll.working.size() > poll.voters / 2) {
            shared.runtime().execute(() -> poll.hasMajority.complete(true));
        }
    }

    private boolean works(Probe probe) {
        var replica = replicas.running(probe.group);
        if (replica == null || !replica.member().equals(probe.member)) {
            return false;
        }
        var state = replica.node().state();
        return state.apply() == RaftState.ApplyState.APPLYING
                && state.disk() == DiskState.WRITABLE
                && state.logTrust() == LogTrust.PROVEN
                && state.log().durableIndex() >= probe.index;
    }
}
