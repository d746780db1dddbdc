package io.balsa.scenarios.overload;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;
import java.util.Map;

/// Clients send or request more than a member with a 256 MB heap can hold. It rejects the excess,
/// keeps serving honest clients, and still shuts down on SIGTERM.
@Tag("nightly")
@Isolated
class MemoryLimitsIT {
    private static final String JAVA_OPTIONS =
            System.getProperty("scenario.javaOptions", "-Xmx256m");
    private static final Duration P50_MAX =
            Duration.ofSeconds(Long.getLong("scenario.latencySecondsMax", 5));

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void aSmallHeapWithstandsEveryAttack() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), JAVA_OPTIONS);
        cluster.start(1, it -> it.useCommand(launcher).set("internal.check_contracts", false));
        var member = cluster.awaitLeader();
        fill(member);
        var calm = new HonestClients(cluster, member, 4);
        SECONDS.sleep(2);
        System.out.println("without attacks: " + calm.stop());

        assertThat(attack(MemoryAttack.UNFINISHED_BODIES, 300)).containsKey("503");
        assertThat(attack(MemoryAttack.MANY_FIELDS, 12)).containsEntry("400", 12);
        assertThat(attack(MemoryAttack.UNREAD_RESPONSES, 300)).containsKey("200");
        attackOverGrpc(MemoryAttack.UNREAD_RANGES, 20);
        attackOverGrpc(MemoryAttack.UNFINISHED_CALLS, 300);
        attackOverGrpc(MemoryAttack.WAITING_LOCKS, 4);
        attackOverGrpc(MemoryAttack.UNREAD_WATCHES, 4);
        attackOverGrpc(MemoryAttack.UNREAD_LEADERS, 4);
        attackOverGrpc(MemoryAttack.UNREAD_RENEWALS, 4);
        attackOverGrpc(MemoryAttack.UNREAD_VALUES, 4);

        assertThat(member.http().get("/kv/large").status()).isEqualTo(200);
        assertThat(member.terminate()).isZero();
    }

    /// Stores 20 values of 1 MB, and one of 20 KB.
    private void fill(MemberProcess member) throws Exception {
        for (var i = 0; i < 20; i++) {
            cluster.put(member, i == 0 ? "large" : "" + i, "x".repeat(1_000_000));
        }
        cluster.put(member, "small", "x".repeat(20_000));
    }

    private void attackOverGrpc(MemoryAttack attack, int clients) throws Exception {
        assertThat(attack(attack, clients).keySet())
                .containsAnyOf(HostileClients.SENT, HostileClients.DISCONNECTED);
    }

    /// Checks that honest clients are served during the attack, and returns its outcomes.
    private Map<String, Integer> attack(MemoryAttack attack, int clients) throws Exception {
        var member = cluster.member(1);
        HostileClients.run(member, attack, 1, Duration.ofSeconds(1)); // Warms up the member.
        var honest = new HonestClients(cluster, member, 4);
        var outcomes = HostileClients.run(member, attack, clients, Duration.ofSeconds(4));
        var report = honest.stop();
        System.out.printf("%s by %d clients: %s; %s%n", attack, clients, outcomes, report);

        member.requireRunning();
        assertThat(report.requests()).as("honest requests during %s", attack).isPositive();
        assertThat(report.errors()).as("honest errors during %s", attack).isEmpty();
        assertThat(report.p50()).as("p50 during %s", attack).isLessThanOrEqualTo(P50_MAX);
        return outcomes;
    }
}
