package io.balsa.scenarios.chaos;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.admin.Admin;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.admin.Promotion;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Adds networks, disks and member replacement to a [Cluster]. Each member runs in a [MemberSlot],
/// and all numbers here identify slots.
final class ChaosCluster {
    /// Elections take seconds, but starting five processes on a busy machine can take minutes.
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(4);

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
    private static final String PROBE = "probe";

    private final Cluster cluster;
    private final NetworkNamespaces networks;
    private final TreeMap<Integer, MemberSlot> slots = new TreeMap<>();
    private final TreeMap<Integer, BalsaClient> single = new TreeMap<>();

    /// The ids of members that lost their disks, by slot.
    private final TreeMap<Integer, Integer> lost = new TreeMap<>();

    private final List<MemberProcess> initialMembers;
    private final BalsaClient everywhere;
    private int lastId;

    /// Starts `size` voters in `cluster`, which releases all resources after the test.
    ChaosCluster(Cluster cluster, int size) throws IOException {
        this.cluster = cluster;
        networks = NetworkNamespaces.of(size);
        cluster.closeAfterTest(networks);
        cluster.start(
                size, member -> slots.put(member.id(), new MemberSlot(cluster, member, networks)));
        initialMembers = cluster.members();
        lastId = size;
        slots.forEach((number, slot) -> single.put(number, client(Stream.of(slot))));
        everywhere = client(slots.values().stream());
    }

    private BalsaClient client(Stream<MemberSlot> slots) {
        var endpoints = slots.map(slot -> slot.process().clientAddress()).toArray(String[]::new);
        var client =
                BalsaClient.of(ClientOptions.of(endpoints).withAttemptTimeout(ATTEMPT_TIMEOUT));
        cluster.closeAfterTest(client);
        return client;
    }

    SortedSet<Integer> members() {
        return new TreeSet<>(slots.keySet());
    }

    /// A client that may use any member.
    BalsaClient everywhere() {
        return everywhere;
    }

    /// An admin client whose calls succeed or fail within a few seconds.
    Admin admin() {
        return everywhere().admin().withTimeout(CHANGE_TIMEOUT);
    }

    /// A client of one member only.
    BalsaClient only(int member) {
        return existing(single, member);
    }

    /// The leader in the latest term that any member reports.
    Optional<Integer> leader() {
        return slots.keySet().stream()
                .filter(member ->
                        status(member).filter(status -> status.role() == Role.LEADER).isPresent())
                .max(
                        Comparator.comparingLong(
                                member -> status(member).map(MemberStatus::term).orElse(0L)));
    }

    /// The status of a member, if it responds.
    Optional<MemberStatus> status(int member) {
        try {
            var endpoint = Endpoint.parse(process(member).clientAddress());
            return Optional.of(only(member).admin().withTimeout(STATUS_TIMEOUT).status(endpoint));
        } catch (CallFailure _) {
            return Optional.empty();
        }
    }

    MemberSlot slot(int member) {
        return existing(slots, member);
    }

    MemberProcess process(int member) {
        return slot(member).process();
    }

    NetworkNamespaces networks() {
        return networks;
    }

    /// The member loses all its data, and is down until [#recover()] replaces it.
    void loseDisk(int member) throws IOException, InterruptedException {
        var slot = slot(member);
        if (lost.putIfAbsent(member, slot.id()) == null) {
            slot.replace(cluster.add(++lastId).usePeers(initialMembers));
        }
    }

    /// Whether any one voter can lose all its data without a loss of the majority.
    boolean canLoseADisk() {
        var membership = leader().flatMap(this::status).map(MemberStatus::membership);
        var voters =
                membership
                        .map(now -> now.members().stream().filter(Member::isVoter).count())
                        .orElse(0L);
        var isStable = membership.map(now -> !now.isJoint()).orElse(false);
        return isStable && voters > 2 && lost.isEmpty();
    }

    /// Starts a member, if it is down and has its disk.
    void start(int member) throws IOException {
        if (!lost.containsKey(member)) {
            process(member).start();
        }
    }

    /// Ends all faults, and starts all members except those that must be replaced.
    void restore() throws IOException, InterruptedException {
        networks.heal();
        for (var slot : slots.values()) {
            slot.freeDisk();
            slot.process().resume();
        }
        for (var member : members()) {
            start(member);
        }
    }

    /// Returns when all members serve reads and the cluster accepts puts. Members that lost their
    /// disks are removed, and new ones take their place.
    ///
    /// @throws AssertionError if that takes too long, or a member has exited unexpectedly
    void recover() throws Exception {
        for (var old : Map.copyOf(lost).entrySet()) {
            var slot = slot(old.getKey());
            var ids = List.of(old.getValue().longValue());
            retry("member %d leaves".formatted(old.getValue()), () -> admin().remove(ids));
            lost.remove(old.getKey());
            slot.process().start();
            var learner = MemberAddress.of(slot.id(), slot.process().peerAddress());
            retry(
                    "member %d joins".formatted(slot.id()),
                    () -> admin().addLearner(learner, Promotion.AUTOMATIC));
        }
        Polling.untilTrue("all members are ready", RECOVERY_TIMEOUT, this::isReady);
        awaitPuts();
    }

    /// If the history has filled a disk, follows the runbook for `NOSPACE`: one compaction.
    private void awaitPuts() throws Exception {
        Polling.untilTrue(
                "a put is accepted, or the history has filled a disk",
                RECOVERY_TIMEOUT,
                () -> putFailure().map(this::isCausedByHistory).orElse(true));
        var keys = everywhere.keys();
        if (putFailure().filter(this::isCausedByHistory).isPresent()) {
            retry(
                    "the history is compacted",
                    () -> keys.compact(keys.range(KeyRange.of(PROBE)).origin().revision()));
            System.out.println("compacted the history, which had filled a disk");
            retry("a put is accepted after the compaction", () -> keys.put(PROBE, ""));
        }
    }

    /// Why the cluster rejects a put. Empty if it accepts it.
    Optional<FailureReason> putFailure() {
        requireAllRunning();
        try {
            everywhere.keys().put(PROBE, "");
            return Optional.empty();
        } catch (CallFailure failure) {
            return Optional.of(failure.reason());
        }
    }

    /// `NOSPACE` also lasts for a moment after a disk that the test had filled is freed.
    private boolean isCausedByHistory(FailureReason reason) {
        return reason == FailureReason.STORE_FULL
                && slots.values().stream().anyMatch(MemberSlot::isShortOfSpace);
    }

    private void retry(String what, Runnable change) throws Exception {
        Polling.untilTrue(
                what,
                RECOVERY_TIMEOUT,
                () -> {
                    requireAllRunning();
                    try {
                        change.run();
                        return true;
                    } catch (CallFailure _) {
                        return false;
                    }
                });
    }

    /// Whether all members can serve a linearizable read.
    private boolean isReady() {
        requireAllRunning();
        return slots.keySet().stream()
                .allMatch(member -> status(member).map(MemberStatus::isReady).orElse(false));
    }

    /// No member may exit, whatever the faults.
    ///
    /// @throws AssertionError if one has
    void requireAllRunning() {
        cluster.requireRunning();
    }

    private static <T> T existing(Map<Integer, T> bySlot, int number) {
        return Optional.ofNullable(bySlot.get(number)).orElseThrow();
    }
}
