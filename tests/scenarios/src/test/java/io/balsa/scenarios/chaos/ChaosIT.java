package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Consistency;
import io.balsa.client.KeyRange;
import io.balsa.client.RangeQuery;
import io.balsa.client.admin.MemberStatus;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Under any faults, the history is linearizable and no acknowledged write is lost.
///
/// Properties: `chaos.seconds`, `chaos.seed`, `chaos.members`, `chaos.history` for the path of the
/// [HistoryFile], and `chaos.storage=mixed` for RocksDB on some members. Needs root on Linux, `ip`,
/// `tc` and `nft`.
@Tag("nightly")
class ChaosIT {
    private static final int MEMBERS = Integer.getInteger("chaos.members", 3);
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("chaos.seconds", 30));
    private static final Path HISTORY =
            Path.of(System.getProperty("chaos.history", "target/chaos-history.jsonl"));

    /// The final reads use client numbers above this, one per member.
    private static final int VERIFIER_CLIENTS = 1_000;

    @RegisterExtension private final Cluster processes = new Cluster();

    private final ClientHistory clientHistory = new ClientHistory();
    private int steps;
    private final List<String> violations = new ArrayList<>();

    @Test
    @Timeout(value = 24, unit = HOURS) // The length is a parameter, and every wait has a timeout.
    void staysLinearizableAndLosesNoWrite() throws Exception {
        var reason = NetworkNamespaces.unavailableReason();
        assumeTrue(reason.isEmpty(), () -> "needs root, ip, tc and nft: " + reason.orElse(""));
        var plan = FaultPlan.generate(Long.getLong("chaos.seed", 1), MEMBERS, LENGTH);

        System.out.printf("-Dchaos.seed=%d, logs in %s%n", plan.seed(), processes.directory());

        try {
            run(plan, new ChaosCluster(processes, MEMBERS));
        } finally {
            HistoryFile.write(HISTORY, clientHistory.registerOperations());
        }

        assertThat(violations).as("violations with -Dchaos.seed=%d", plan.seed()).isEmpty();
    }

    private void run(FaultPlan plan, ChaosCluster cluster) throws Exception {
        cluster.recover();
        var single = cluster.members().stream().map(cluster::only).toList();
        try (var workload = new ClientWorkload(cluster.everywhere(), single, clientHistory);
                var watchers = new Watchers(cluster.everywhere(), single);
                var holders = new LeaseHolders(cluster.everywhere())) {
            workload.start(plan.seed());
            var nemesis = new Nemesis(cluster, workload);
            steps = nemesis.execute(plan, LENGTH);
            System.out.println("faults: " + nemesis.summary());
            workload.stop();
            System.out.println("failed calls: " + workload.failures());
            workload.unexpectedErrors().forEach(error -> violations.add("unexpected: " + error));
            violations.addAll(holders.violations());
            violations.addAll(watchers.violations());
        }
        Polling.untilTrue("all members agree", () -> agree(cluster));
        cluster.requireAllRunning();
        for (var member : cluster.members()) {
            verify(member, cluster);
        }
        System.out.println(clientHistory.summary());
        violations.addAll(clientHistory.registerViolations());
        violations.forEach(System.out::println);
        System.out.printf(
                "%s: seed %d, %d steps in %d s, %d members verified, %d violations%n",
                violations.isEmpty() ? "PASSED" : "FAILED",
                plan.seed(),
                steps,
                LENGTH.toSeconds(),
                MEMBERS,
                violations.size());
    }

    /// Whether all members have applied the same entries and are in the same term.
    private static boolean agree(ChaosCluster cluster) {
        cluster.requireAllRunning();
        var seen = new HashSet<List<Long>>();
        for (var member : cluster.members()) {
            var status = cluster.status(member);
            seen.add(status.map(ChaosIT::progress).orElse(List.of(-(long) member)));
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
    private void verify(int member, ChaosCluster cluster) throws Exception {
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
