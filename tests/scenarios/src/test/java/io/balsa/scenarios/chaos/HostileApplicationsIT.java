package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.KeyRange;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The Java client keeps its promises inside [HostileApplication]s, while they and the members are
/// paused, killed and cut off, and an operator deletes their keys.
///
/// Properties: `applications.seconds` and `applications.seed`. Needs root on Linux, `ip`, `tc` and
/// `nft`.
@Tag("nightly")
@SuppressWarnings("NullAway.Init") // See startMembers().
class HostileApplicationsIT {
    private static final int MEMBERS = 3;
    private static final int APPLICATIONS = 3;
    private static final Duration LENGTH =
            Duration.ofSeconds(Long.getLong("applications.seconds", 30));
    private static final long SEED = Long.getLong("applications.seed", 1);
    private static final long TICK_MILLIS = 250;

    @RegisterExtension private final Cluster processes = new Cluster();

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final List<MemberProcess> applications = new ArrayList<>();
    private final NavigableMap<Long, Long> ticks = new ConcurrentSkipListMap<>();
    private final Set<Long> evicted = new HashSet<>();
    private final TreeMap<Failure, Integer> injected = new TreeMap<>();
    private List<MemberProcess> members;
    private NetworkNamespaces networks;
    private BalsaClient operator;
    private long fileToken;

    private enum Failure {
        KILL_MEMBER,
        PAUSE_MEMBER,
        PARTITION_MEMBER,
        PAUSE_APPLICATION,
        CUT_OFF_APPLICATION,
        DELETE_KEYS
    }

    @Test
    @Timeout(value = 24, unit = HOURS) // The length is a parameter, and every wait has a timeout.
    void noResourceHasTwoWritersAndNoViewIsSilentlyStale() throws Exception {
        var reason = NetworkNamespaces.unavailableReason();
        assumeTrue(reason.isEmpty(), () -> "needs root, ip, tc and nft: " + reason.orElse(""));
        System.out.printf("-Dapplications.seed=%d, logs in %s%n", SEED, processes.directory());
        startMembers();
        tick(0);
        var clock = processes.repeat(iteration -> tickAndCheckFile(iteration + 1));
        startApplications();

        var start = System.nanoTime();
        while (System.nanoTime() - start < LENGTH.toNanos()) {
            injectAndHeal();
        }
        clock.stop();
        awaitRecovery();

        var observed = applications.stream().map(HostileApplicationsIT::observations).toList();
        var history = new ApplicationHistory(observed, ticks, evicted);
        System.out.printf("faults: %s%n%s%n", injected, history.summary());
        assertThat(history.violations()).as("violations with seed %d", SEED).isEmpty();
    }

    private void startMembers() throws Exception {
        networks = NetworkNamespaces.of(MEMBERS + APPLICATIONS);
        processes.closeAfterTest(networks);
        processes.start(
                MEMBERS,
                member ->
                        member.useCommand(within(member, MemberCommand.words()))
                                .useHost(networks.address(member.id())));
        members = processes.members();
        processes.awaitLeader();
        operator = BalsaClient.of(endpoints());
        processes.closeAfterTest(operator);
    }

    private void startApplications() throws Exception {
        for (var id = MEMBERS + 1; id <= MEMBERS + APPLICATIONS; id++) {
            var application = processes.add(id);
            var java = new ArrayList<>(MemberCommand.java(HostileApplication.class));
            java.addAll(1, HostileApplication.JVM_OPTIONS);
            java.addAll(List.of(endpoints(), file().toString()));
            application.start(within(application, java));
            applications.add(application);
        }
        awaitRegistrations();
    }

    private List<String> within(MemberProcess process, List<String> command) {
        var words = new ArrayList<>(networks.within(process.id()));
        words.addAll(command);
        return words;
    }

    private String endpoints() {
        return members.stream().map(MemberProcess::clientAddress).collect(joining(","));
    }

    private Path file() {
        return processes.directory().resolve("fenced");
    }

    private void tickAndCheckFile(long tick) throws IOException, InterruptedException {
        tick(tick);
        var token = Files.exists(file()) ? Long.parseLong(Files.readString(file())) : 0;
        assertThat(token).as("the token in the fenced file").isGreaterThanOrEqualTo(fileToken);
        fileToken = token;
        MILLISECONDS.sleep(TICK_MILLIS);
    }

    /// Writes what the views show. The timeout outlasts every fault, so ticks stay in order.
    private void tick(long tick) {
        var write =
                Transaction.of(
                        Operation.put(HostileApplication.SETTING, "" + tick),
                        Operation.put(
                                HostileApplication.INSTANCE, "{\"Addr\":\"%d\"}".formatted(tick)));
        operator.keys().withTimeout(ChaosCluster.RECOVERY_TIMEOUT).commit(write);
        ticks.put(tick, System.nanoTime());
    }

    /// One to three faults at a time, for up to three times the TTL.
    private void injectAndHeal() throws Exception {
        for (var faults = random.nextInt(1, 4); faults > 0; faults--) {
            var kind = Failure.values()[random.nextInt(Failure.values().length)];
            inject(kind);
            injected.merge(kind, 1, Integer::sum);
        }
        MILLISECONDS.sleep(random.nextLong(3 * HostileApplication.TTL.toMillis()));
        networks.heal();
        for (var process : processes.members()) {
            process.resume();
        }
        for (var member : members) {
            member.start();
        }
        processes.awaitLeader(members);
        MILLISECONDS.sleep(random.nextLong(HostileApplication.TTL.toMillis()));
        processes.requireRunning();
    }

    private void inject(Failure kind) throws Exception {
        var member = members.get(random.nextInt(MEMBERS));
        var application = applications.get(random.nextInt(APPLICATIONS));
        System.out.printf(
                "%d: %s (member %d, application %d)%n",
                System.nanoTime(), kind, member.id(), application.id());
        switch (kind) {
            case KILL_MEMBER -> member.kill();
            case PAUSE_MEMBER -> member.pause();
            case PARTITION_MEMBER -> cutFromMembers(member);
            case PAUSE_APPLICATION -> application.pause();
            case CUT_OFF_APPLICATION -> cutFromMembers(application);
            case DELETE_KEYS -> deleteKeys();
        }
    }

    private void cutFromMembers(MemberProcess process) throws IOException {
        for (var member : members) {
            if (member.id() != process.id()) {
                networks.cut(process.id(), member.id());
                networks.cut(member.id(), process.id());
            }
        }
    }

    /// Evicts the holder and the leader, and deregisters all applications.
    private void deleteKeys() {
        try {
            for (var name : List.of(HostileApplication.LOCK, HostileApplication.ELECTION)) {
                var holder = operator.recipes().election(name).leader();
                holder.ifPresent(key -> {
                    evicted.add(key.createRevision());
                    operator.keys().delete(KeyRange.of(key.key()));
                });
            }
            operator.keys().delete(KeyRange.startingWith(HostileApplication.REGISTRATIONS));
        } catch (CallFailure failure) {
            System.out.println("  skipped: " + failure.reason());
        }
    }

    /// Nothing has frozen: every view and listener has the last tick, and every application gets
    /// the lock and the leadership once more.
    private void awaitRecovery() throws Exception {
        var healed = System.nanoTime();
        awaitRegistrations();
        for (var application : applications) {
            processes.await(
                    "application %d recovers".formatted(application.id()),
                    () -> hasRecovered(observations(application), healed));
        }
    }

    private boolean hasRecovered(List<Observation> observations, long healed) {
        var missing = new HashSet<>(HostileApplication.VIEWS);
        missing.addAll(List.of(HostileApplication.LOCK, HostileApplication.ELECTION));
        for (var each : observations) {
            var hasRecovered =
                    switch (each.kind()) {
                        case CURRENT, DELIVERED -> each.value() == ticks.lastKey();
                        case HELD, UNINTERRUPTED -> each.time() > healed;
                        default -> false;
                    };
            if (hasRecovered) {
                missing.remove(each.name());
            }
        }
        return missing.isEmpty();
    }

    private void awaitRegistrations() throws Exception {
        var registrations = KeyRange.startingWith(HostileApplication.REGISTRATIONS);
        var keys = operator.keys().withTimeout(ChaosCluster.RECOVERY_TIMEOUT);
        processes.await(
                "all applications are registered",
                () -> keys.range(registrations).count() == APPLICATIONS);
    }

    private static List<Observation> observations(MemberProcess application) {
        return Observation.parseAll(application.log());
    }
}
