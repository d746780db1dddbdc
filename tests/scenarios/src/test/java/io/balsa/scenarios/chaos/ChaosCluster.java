package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.admin.Admin;
import io.balsa.client.admin.ClusterHealth;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.admin.Promotion;
import io.balsa.client.users.Permission;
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
import java.util.stream.IntStream;

/// Adds networks, disks and member replacement to a [Cluster]. Each member runs in a [MemberSlot],
/// and all numbers here identify slots.
final class ChaosCluster {
    /// Elections take seconds, but starting five processes on a busy machine can take minutes.
    static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(4);

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration BACKUP_RETENTION = Duration.ofMinutes(5);
    private static final String PROBE = "probe";

    private final Cluster cluster;
    private final NetworkNamespaces networks;
    private final TreeMap<Integer, MemberSlot> slots = new TreeMap<>();
    private final TreeMap<Integer, BalsaClient> single = new TreeMap<>();

    /// The ids of members that lost their disks, by slot.
    private final TreeMap<Integer, Integer> lost = new TreeMap<>();

    private final List<MemberProcess> initialMembers;
    private final TreeMap<Integer, BalsaClient> singleRoots = new TreeMap<>();
    private final BalsaClient everywhere;
    private final BalsaClient root;
    private final Credentials credentials;
    private int lastId;

    /// Starts `size` voters in `cluster`, which releases all resources after the test.
    ///
    /// @param balsa the command of their build
    ChaosCluster(Cluster cluster, int size, List<String> balsa) throws Exception {
        this.cluster = cluster;
        networks = NetworkNamespaces.of(size);
        cluster.closeAfterTest(networks);
        credentials =
                Credentials.create(
                        cluster.directory(),
                        balsa,
                        IntStream.rangeClosed(1, size).mapToObj(networks::address).toList());
        cluster.start(
                size,
                member -> {
                    var number = member.id();
                    slots.put(
                            number,
                            new MemberSlot(
                                    cluster,
                                    member,
                                    networks,
                                    balsa,
                                    each -> withBackup(credentials.secure(each, number))));
                });
        initialMembers = cluster.members();
        lastId = size;
        var user = Credentials.APPLICATION.user();
        slots.forEach((number, slot) -> {
            var endpoint = slot.process().clientAddress();
            single.put(
                    number,
                    client(credentials.of(user, endpoint).withLogin(Credentials.APPLICATION)));
            singleRoots.put(number, client(credentials.of("root", endpoint)));
        });
        var endpoints =
                slots.values().stream()
                        .map(slot -> slot.process().clientAddress())
                        .toArray(String[]::new);
        everywhere = client(credentials.of(user, endpoints));
        root = client(credentials.of("root", endpoints));
    }

    private MemberProcess withBackup(MemberProcess member) {
        return member.set("backup.url", cluster.directory().resolve("backup"))
                .set("backup.key_file", credentials.backupKey())
                .set("backup.retention_secs", BACKUP_RETENTION.toSeconds());
    }

    private BalsaClient client(ClientOptions options) {
        var client = BalsaClient.of(options.withAttemptTimeout(ATTEMPT_TIMEOUT));
        cluster.closeAfterTest(client);
        return client;
    }

    /// Adds the user of [#everywhere], which has a certificate, and of [#only], which logs in.
    void addUser() {
        var users = root.users().withTimeout(RECOVERY_TIMEOUT);
        var name = Credentials.APPLICATION.user();
        users.add(Credentials.APPLICATION);
        users.addRole(name);
        users.grant(name, Permission.Type.READWRITE, KeyRange.ALL);
        users.grantRole(name, name);
    }

    /// Waits until the backup has a revision, restores it on a new member, and returns its client.
    BalsaClient restoreBackup(long revision) throws Exception {
        Polling.untilTrue(
                "the backup has revision " + revision,
                RECOVERY_TIMEOUT,
                () ->
                        health().flatMap(ClusterHealth::backup)
                                .filter(backup -> backup.revision() >= revision)
                                .isPresent());
        var member =
                credentials
                        .secure(cluster.add(++lastId), 1)
                        .useCommand(slot(1).installed())
                        .set("cluster.bootstrap", true);
        member.run(
                "restore",
                "" + cluster.directory().resolve("backup"),
                "--key-file=" + credentials.backupKey());
        member.start();
        return client(credentials.of(Credentials.APPLICATION.user(), member.clientAddress()));
    }

    private Optional<ClusterHealth> health() {
        try {
            return leader().map(leader ->
                    root(leader)
                            .admin()
                            .withTimeout(STATUS_TIMEOUT)
                            .health(Endpoint.parse(process(leader).clientAddress())));
        } catch (CallFailure _) {
            return Optional.empty();
        }
    }

    /// Shuts a member down as an operator would, starts it, and waits for the cluster.
    void restart(int member) throws Exception {
        assertThat(process(member).terminate()).as("the exit code of member %d", member).isZero();
        start(member);
        recover();
    }

    /// A client of one member only, with all permissions.
    BalsaClient root(int member) {
        return existing(singleRoots, member);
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
        return root.admin().withTimeout(CHANGE_TIMEOUT);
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
            return Optional.of(root(member).admin().withTimeout(STATUS_TIMEOUT).status(endpoint));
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
        var isRedundant = health().filter(now -> now.failuresTolerated() > 0).isPresent();
        return isStable && voters > 2 && lost.isEmpty() && isRedundant;
    }

    /// Starts a member, if it is down and has its disk.
    void start(int member) throws IOException {
        if (!lost.containsKey(member)) {
            process(member).start();
        }
    }

    void healDisks() throws IOException {
        for (var slot : slots.values()) {
            slot.healDisk();
        }
    }

    /// Ends all faults, and starts all members except those that must be replaced.
    void restore() throws IOException, InterruptedException {
        networks.heal();
        healDisks();
        for (var slot : slots.values()) {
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
        Polling.untilTrue(
                "all members are ready",
                RECOVERY_TIMEOUT,
                () -> isReady() || (hasCompactedForSpace() && isReady()));
        awaitPuts();
    }

    /// A member that is behind may have no space to catch up, so an operator does not wait for it.
    private boolean hasCompactedForSpace() {
        if (slots.values().stream().noneMatch(MemberSlot::isShortOfSpace)
                || putFailure().filter(this::isCausedByHistory).isEmpty()) {
            return false;
        }
        try {
            compact();
            return true;
        } catch (CallFailure _) {
            return false;
        }
    }

    private void compact() {
        var keys = root.keys();
        try {
            keys.compact(keys.range(KeyRange.of(PROBE)).origin().revision());
            System.out.println("compacted the history, which had filled a disk");
        } catch (CallFailure failure) {
            if (failure.reason() != FailureReason.COMPACTED) {
                throw failure;
            }
        }
    }

    /// If the history has filled a disk, follows the runbook for `NOSPACE`: one compaction.
    private void awaitPuts() throws Exception {
        Polling.untilTrue(
                "a put is accepted, or the history has filled a disk",
                RECOVERY_TIMEOUT,
                () -> putFailure().map(this::isCausedByHistory).orElse(true));
        if (putFailure().filter(this::isCausedByHistory).isPresent()) {
            retry("the history is compacted", this::compact);
            retry("a put is accepted after the compaction", () -> root.keys().put(PROBE, ""));
        }
    }

    /// Why the cluster rejects a put. Empty if it accepts it.
    Optional<FailureReason> putFailure() {
        requireAllRunning();
        try {
            root.keys().put(PROBE, "");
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

    void retry(String what, Runnable change) throws Exception {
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
