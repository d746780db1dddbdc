package io.balsa.scenarios.chaos;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.admin.Admin;
import io.balsa.scenarios.Polling;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.Member;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.Role;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A cluster with faults. Each member runs in a [MemberSlot], and numbers mean slots here.
final class ChaosCluster implements AutoCloseable {
    /// Elections take seconds, but to start five processes on a busy machine can take minutes.
    static final Duration RECOVERY = Duration.ofMinutes(4);

    private static final Duration STATUS_PATIENCE = Duration.ofSeconds(2);
    private static final Duration CHANGE_PATIENCE = Duration.ofSeconds(5);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    private final Path folder;
    private final NetworkNamespaces networks;
    private final TreeMap<Integer, MemberSlot> slots = new TreeMap<>();
    private final TreeMap<Integer, BalsaClient> single = new TreeMap<>();

    /// The ids of members that lost their disks, by slot.
    private final TreeMap<Integer, Integer> lost = new TreeMap<>();

    private Optional<BalsaClient> everywhere = Optional.empty();
    private int lastId;

    private ChaosCluster(Path folder, NetworkNamespaces networks) {
        this.folder = folder;
        this.networks = networks;
    }

    /// Starts the first members of a group, all of them voters.
    static ChaosCluster of(int size) throws IOException {
        var folder = Files.createTempDirectory("balsa-chaos-");
        var cluster = new ChaosCluster(folder, NetworkNamespaces.of(size));
        try {
            cluster.fill(size);
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
        return cluster;
    }

    private void fill(int size) throws IOException {
        for (var number = 1; number <= size; number++) {
            var home = folder.resolve("member-" + number);
            slots.put(number, new MemberSlot(number, size, home, networks));
        }
        lastId = size;
        for (var slot : slots.values()) {
            slot.start();
        }
        slots.forEach((number, slot) -> single.put(number, client(Stream.of(slot))));
        everywhere = Optional.of(client(slots.values().stream()));
    }

    private static BalsaClient client(Stream<MemberSlot> slots) {
        var endpoints = slots.map(MemberSlot::endpoint).toArray(String[]::new);
        return BalsaClient.of(ClientOptions.of(endpoints).withAttemptTimeout(ATTEMPT));
    }

    SortedSet<Integer> members() {
        return new TreeSet<>(slots.keySet());
    }

    /// A client that may ask any member.
    BalsaClient everywhere() {
        return everywhere.orElseThrow();
    }

    /// An admin client whose calls succeed or fail within some seconds.
    Admin admin() {
        return everywhere().admin().withTimeout(CHANGE_PATIENCE);
    }

    /// A client of one member only.
    BalsaClient only(int member) {
        return existing(single, member);
    }

    /// The leader in the latest term that any member reports.
    Optional<Integer> leader() {
        return slots.keySet().stream()
                .filter(member ->
                        status(member)
                                .filter(status -> status.getRole() == Role.ROLE_LEADER)
                                .isPresent())
                .max(
                        Comparator.comparingLong(
                                member -> status(member).map(MemberStatus::getTerm).orElse(0L)));
    }

    /// The status of a member, if it answers.
    Optional<MemberStatus> status(int member) {
        try {
            var endpoint = Endpoint.parse(slot(member).endpoint());
            return Optional.of(only(member).admin().withTimeout(STATUS_PATIENCE).status(endpoint));
        } catch (CallFailure _) {
            return Optional.empty();
        }
    }

    MemberSlot slot(int member) {
        return existing(slots, member);
    }

    NetworkNamespaces networks() {
        return networks;
    }

    /// The member loses all its data, and is down until [#recover()] replaces it.
    void loseDisk(int member) throws IOException, InterruptedException {
        var slot = slot(member);
        if (lost.putIfAbsent(member, slot.id()) == null) {
            slot.replace(++lastId);
        }
    }

    /// Whether any one voter can lose all its data without a loss of the majority.
    boolean canLoseADisk() {
        var membership = leader().flatMap(this::status).map(MemberStatus::getMembership);
        var voters =
                membership
                        .map(now -> now.getMembersList().stream().filter(Member::getVoter).count())
                        .orElse(0L);
        var isSettled = membership.map(now -> !now.getJoint()).orElse(false);
        return isSettled && voters > 2 && lost.isEmpty();
    }

    /// Starts a member, if it is down and has its disk.
    void start(int member) throws IOException {
        if (!lost.containsKey(member)) {
            slot(member).start();
        }
    }

    /// Ends all faults, and starts all members except those that must be replaced.
    void restore() throws IOException, InterruptedException {
        networks.mend();
        for (var slot : slots.values()) {
            slot.freeDisk();
            slot.resume();
        }
        for (var member : members()) {
            start(member);
        }
    }

    /// Returns when all members serve requests. Members that lost their disks are removed, and new
    /// ones take their place.
    ///
    /// @throws AssertionError if that takes too long, or a member has ended by itself
    void recover() throws Exception {
        for (var old : Map.copyOf(lost).entrySet()) {
            var slot = slot(old.getKey());
            var request = RemoveRequest.newBuilder().addMembers(old.getValue()).build();
            insist("member %d leaves".formatted(old.getValue()), () -> admin().remove(request));
            lost.remove(old.getKey());
            slot.start();
            var address = MemberAddress.newBuilder().setId(slot.id()).setPeerAddress(slot.peer());
            var learner =
                    AddLearnerRequest.newBuilder().setMember(address).setAutoPromote(true).build();
            insist("member %d joins".formatted(slot.id()), () -> admin().addLearner(learner));
        }
        Polling.untilTrue("everybody serves", RECOVERY, this::serves);
    }

    private void insist(String what, Runnable change) throws Exception {
        Polling.untilTrue(
                what,
                RECOVERY,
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
    private boolean serves() {
        requireAllRunning();
        return slots.keySet().stream()
                .allMatch(member -> status(member).map(MemberStatus::getReady).orElse(false));
    }

    /// No member may end by itself, whatever the faults.
    ///
    /// @throws AssertionError if one has
    void requireAllRunning() {
        slots.values().forEach(MemberSlot::requireRunning);
    }

    /// The folder of the logs.
    Path folder() {
        return folder;
    }

    private static <T> T existing(Map<Integer, T> things, int number) {
        return Optional.ofNullable(things.get(number)).orElseThrow();
    }

    /// Deletes everything except the logs.
    @Override
    public void close() throws IOException {
        everywhere.ifPresent(BalsaClient::close);
        single.values().forEach(BalsaClient::close);
        for (var slot : slots.values()) {
            slot.close();
        }
        networks.close();
    }
}
