package io.balsa.scenarios.hostile;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;
import io.balsa.scenarios.hostile.Latencies.Phase;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Starts three members, runs the phases, and prints the result.
///
/// @param attacks see [Attack#parse]
/// @param putsPerSecond of the honest user
/// @param javaOptions of the members, in addition to those of the launcher
record Scenario(String attacks, Schedule schedule, int putsPerSecond, String javaOptions) {

    /// @param warmUp is mostly a first run of the attacks, so that the JIT compilers of three
    ///   members, which share the CPUs, are not what is measured. May be zero
    /// @param calm before the attack, and again after it
    record Schedule(Duration warmUp, Duration calm, Duration attack) {}

    record Result(List<String> violations, Latencies latencies) {}

    Result run(Cluster cluster) throws Exception {
        var launcher =
                MemberCommand.installLauncher(cluster.directory(), "-Xmx400m " + javaOptions);
        cluster.start(
                3,
                member ->
                        member.useCommand(launcher)
                                .set("raft.transport", "tcp")
                                .set("internal.check_contracts", false));
        var leader = cluster.awaitLeader();
        var ports =
                cluster.members().stream()
                        .sorted(Comparator.comparing(member -> member.id() != leader.id()))
                        .map(MemberProcess::clientPort)
                        .toList();
        var violations = new ArrayList<String>();
        if (Attack.parse(attacks).contains(Attack.FOREIGN_HOST)
                && !rejectsForeignHost(ports.getFirst())) {
            violations.add("foreign-host: served while authentication is disabled");
        }
        prepare(ports);
        try (var attacker = new AttackerProcess(cluster.directory(), attacks, ports);
                var honest = new HonestUser(ports)) {
            runPhases(honest, attacker);
            violations.addAll(honest.finish());
            violations.addAll(attacker.violations().stream().distinct().toList());
            violations.addAll(crashes(cluster));
            honest.latencies().table().forEach(System.out::println);
            return new Result(violations, honest.latencies());
        }
    }

    private void runPhases(HonestUser honest, AttackerProcess attacker) throws Exception {
        attacker.awaitReady();
        honest.start(putsPerSecond);
        if (!schedule.warmUp().isZero()) {
            waitFor(schedule.warmUp().dividedBy(10));
            attack(attacker, schedule.warmUp().multipliedBy(7).dividedBy(10));
            waitFor(schedule.warmUp().dividedBy(5));
        }
        var warmUpSummaries = attacker.summaries().size();
        honest.enter(Phase.CALM);
        waitFor(schedule.calm());
        honest.enter(Phase.ATTACK);
        attack(attacker, schedule.attack());
        honest.enter(Phase.CALM_AGAIN);
        waitFor(schedule.calm());
        attacker.summaries().stream().skip(warmUpSummaries).forEach(System.out::println);
    }

    private static void attack(AttackerProcess attacker, Duration duration) throws Exception {
        attacker.startAttacks();
        waitFor(duration);
        attacker.stopAttacks();
    }

    private static void waitFor(Duration duration) throws InterruptedException {
        MILLISECONDS.sleep(duration.toMillis());
    }

    private static boolean rejectsForeignHost(int port) throws IOException {
        var http = new RawHttp(InetAddress.getLoopbackAddress(), port);
        return http.call(Intrusions.FOREIGN_HOST.encode()).startsWith("4");
    }

    /// Loads the data, and lets root log in at every member, which may then cache the password.
    private static void prepare(List<Integer> ports) throws Exception {
        var channels = ports.stream().map(port -> Rpc.channel(port).build()).toList();
        try {
            Dataset.load(channels.getFirst());
            Dataset.enableAuthentication(channels.getFirst());
            for (var channel : channels) {
                Polling.untilTrue("root logs in", () -> rootLogsIn(channel));
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static boolean rootLogsIn(ManagedChannel member) {
        try {
            return !User.ROOT.logIn(member).isEmpty();
        } catch (StatusRuntimeException _) {
            return false; // A follower that has not yet applied AuthEnable.
        }
    }

    private static List<String> crashes(Cluster cluster) {
        var crashes = new ArrayList<String>();
        for (var member : cluster.members()) {
            try {
                member.requireRunning();
            } catch (AssertionError exited) {
                crashes.add(String.valueOf(exited.getMessage()));
            }
            if (member.log().matches("(?s).*OutOf(Direct)?MemoryError.*")) {
                crashes.add("member %d ran out of memory".formatted(member.id()));
            }
        }
        return crashes;
    }
}
