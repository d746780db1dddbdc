package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Consistency;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.admin.MemberStatus;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.Polling;
import io.balsa.scenarios.disk.LoopDisk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Runs clients against a secured cluster while a script injects faults. Then the history must be
/// linearizable, and every member and the backup must have every acknowledged write.
///
/// Properties: `chaos.seed`, and `chaos.history` for the path of the [HistoryFile]. Needs root on
/// Linux, loop devices, `ip`, `tc` and `nft`.
final class ChaosRun {
    private static final long SEED = Long.getLong("chaos.seed", 1);
    private static final Path HISTORY =
            Path.of(System.getProperty("chaos.history", "target/chaos-history.jsonl"));

    /// The final reads use client numbers above this, one per member.
    private static final int VERIFIER_CLIENTS = 1_000;

    private final ChaosCluster cluster;
    private final ClientHistory clientHistory = new ClientHistory();
    private final List<String> violations = new ArrayList<>();

    /// What happens to the cluster. It ends with all members ready.
    interface Script {
        void run(ChaosCluster cluster, Nemesis nemesis) throws Exception;
    }

    /// @param balsa the command of the build that the members start with
    ChaosRun(Cluster processes, int members, List<String> balsa) throws Exception {
        var reason =
                NetworkNamespaces.unavailableReason()
                        .or(() -> LoopDisk.unavailableReason(processes.directory()));
        assumeTrue(
                reason.isEmpty(),
                () -> "needs root, loop devices, ip, tc and nft: " + reason.orElse(""));
        System.out.printf("-Dchaos.seed=%d, logs in %s%n", SEED, processes.directory());
        cluster = new ChaosCluster(processes, members, balsa);
    }

    void check(Script script) throws Exception {
        try {
            run(script);
        } finally {
            cluster.healDisks();
            HistoryFile.write(HISTORY, clientHistory.registerOperations());
        }
        assertThat(violations).as("violations with -Dchaos.seed=%d", SEED).isEmpty();
    }

    private void run(Script script) throws Exception {
        cluster.recover();
        cluster.addUser();
        var single = cluster.members().stream().map(cluster::only).toList();
        try (var workload = new ClientWorkload(cluster.everywhere(), single, clientHistory);
                var watchers = new Watchers(cluster.everywhere(), single);
                var holders = new LeaseHolders(cluster.everywhere())) {
            workload.start(SEED);
            var nemesis = new Nemesis(cluster, workload, SEED);
            script.run(cluster, nemesis);
            System.out.println("faults: " + nemesis.summary());
            workload.stop();
            System.out.println("failed calls: " + workload.failures());
            workload.unexpectedErrors().forEach(error -> violations.add("unexpected: " + error));
            violations.addAll(holders.violations());
            violations.addAll(watchers.violations());
            violations.addAll(nemesis.resources().violations());
        }
        Polling.untilTrue("all members agree", () -> agree(cluster));
        cluster.requireAllRunning();
        for (var member : cluster.members()) {
            verify(member);
        }
        verifyTheBackup();
        System.out.println(clientHistory.summary());
        violations.addAll(clientHistory.registerViolations());
        violations.forEach(System.out::println);
        System.out.printf("seed %d: %d violations%n", SEED, violations.size());
    }

    private void verifyTheBackup() throws Exception {
        var last =
                Polling.until(
                        "a read",
                        () -> attempt(() -> cluster.everywhere().keys().range(KeyRange.ALL)));
        var restored = cluster.restoreBackup(last.origin().revision()).keys();

        var found =
                Polling.until(
                        "a read of the restored member",
                        () -> attempt(() -> restored.range(KeyRange.ALL)));
        if (!found.keyValues().equals(last.keyValues())) {
            violations.add("the backup differs from the cluster");
        }
        System.out.printf("the backup restored %d keys%n", found.keyValues().size());
    }

    private static <T> Optional<T> attempt(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (CallFailure _) {
            return Optional.empty();
        }
    }

    /// Whether all members have applied the same entries and are in the same term.
    private static boolean agree(ChaosCluster cluster) {
        cluster.requireAllRunning();
        var seen = new HashSet<List<Long>>();
        for (var member : cluster.members()) {
            var status = cluster.status(member);
            seen.add(status.map(ChaosRun::progress).orElse(List.of(-(long) member)));
        }
        return seen.size() == 1;
    }

    private static List<Long> progress(MemberStatus status) {
        return List.of(
                status.term(),
                status.leaderId(),
                status.lastEntry().index(),
                status.appliedIndex());
    }

    /// Checks that this member has every acknowledged write: reads each register once more as part
    /// of the history, and looks up the receipts.
    private void verify(int member) throws Exception {
        var keys = cluster.only(member).keys();
        for (var key : clientHistory.keys()) {
            retry(() ->
                    clientHistory.register(
                            VERIFIER_CLIENTS + member,
                            key,
                            new Action.Get(),
                            () ->
                                    ClientWorkload.execute(
                                            keys,
                                            key,
                                            new Action.Get(),
                                            Consistency.LINEARIZABLE)));
        }
        var present = new TreeSet<String>();
        retry(() -> present.addAll(receipts(cluster, member)));
        violations.addAll(clientHistory.receiptViolations(member, present));
    }

    private static Set<String> receipts(ChaosCluster cluster, int member) {
        var range = KeyRange.startingWith(Bytes.of(ClientWorkload.RECEIPTS));
        var found = new TreeSet<String>();
        for (var kv : cluster.only(member).keys().range(RangeQuery.of(range)).keyValues()) {
            var key = kv.key().text();
            assertThat(kv.value().text()).isEqualTo("text of " + key);
            found.add(key);
        }
        return found;
    }

    private interface Request {
        void send() throws Exception;
    }

    /// Retries failed calls, because a busy machine can still cause an election.
    private static void retry(Request request) throws Exception {
        Polling.untilTrue(
                "a response",
                () -> {
                    try {
                        request.send();
                        return true;
                    } catch (CallFailure _) {
                        return false;
                    }
                });
    }
}
