package io.balsa.verification.host;

import io.balsa.raft.RaftHost;
import io.balsa.raft.host.HostSetup.HostOptions;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.FileCorruption;
import io.balsa.raft.testkit.simulation.RandomFaults;
import io.balsa.raft.testkit.simulation.Report;
import io.balsa.raft.testkit.simulation.Scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Simulates three to five hosts with several groups, under all faults of the simulation of one
/// group. Requests are rare enough that groups keep becoming quiescent. An operator creates groups,
/// deletes one, moves, stops and starts replicas, and drains and closes hosts. The application's
/// callbacks throw, block, interrupt their threads and call their host. Every safety property is
/// checked for each group.
public final class HostSimulation {
    private static final int VOTERS = 3;

    /// The group that some seeds delete.
    private static final GroupId DELETED = new GroupId(1);

    private static final long BLOCK_NANOS_MAX = 10_000_000_000L;

    private final long seed;
    private final SplittableRandom random;
    private final SimulatedHosts cluster;
    private final HostClients clients;
    private final RandomFaults faults;

    /// The hosts on which each group is created.
    private final Map<GroupId, List<MemberId>> initialHosts = new LinkedHashMap<>();

    private HostSimulation(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        var scenario = Scenario.draw(random.split());
        var options =
                new HostOptions(
                        random.nextBoolean() ? 1 << 20 : random.nextInt(200, 2_000),
                        random.nextBoolean() ? 1 << 20 : random.nextInt(2_000, 20_000),
                        100,
                        random.nextInt(1, 8),
                        random.nextBoolean());
        cluster = new SimulatedHosts(scenario, random.nextInt(3, 6), options, random.split());
        clients = new HostClients(cluster, random.split());
        faults = new RandomFaults(scenario, cluster, cluster.coverage(), random.split());
        for (var number = random.nextInt(2, 9); number > 0; number--) {
            var hosts = new ArrayList<>(cluster.ids());
            Collections.shuffle(hosts, random);
            initialHosts.put(new GroupId(number), hosts.subList(0, VOTERS));
        }
        initialHosts.keySet().forEach(cluster::group);
    }

    /// With `-Dsim.trace=true`, the report has all events.
    public static Report run(long seed) {
        return new HostSimulation(seed).run();
    }

    private Report run() {
        Violation violation = null;
        try {
            runWithFaults();
            recover();
        } catch (Violation found) {
            violation = found;
        } catch (RuntimeException broken) {
            violation = new Violation("NoExceptions", broken.toString());
            violation.initCause(broken);
        }
        var trace = cluster.trace();
        return new Report(seed, trace.digest(), cluster.coverage(), violation, trace.text());
    }

    private void runWithFaults() {
        cluster.members().forEach(SimulatedHost::start);
        faults.begin();
        var stepsPerTask = random.nextInt(1, 20);
        var requestsPerStepMax = random.nextInt(1, 4);
        var stepsPerRestart = 5 << random.nextInt(6);
        var stepsPerCallbackFault =
                random.nextBoolean() ? Integer.MAX_VALUE : 5 << random.nextInt(4);
        var hasBusyHosts = random.nextBoolean();
        var deleteAt = cluster.scenario().faultyNanos() * random.nextInt(5, 15) / 10;
        while (cluster.time().now() < cluster.scenario().faultyNanos()) {
            createGroups();
            for (var left = random.nextInt(requestsPerStepMax + 1); left > 0; left--) {
                clients.sendRandom(pick(cluster.members()), pickGroup());
            }
            if (random.nextInt(stepsPerTask) == 0) {
                var host = pick(cluster.members());
                host.reach(process -> operate(host));
            }
            if (random.nextInt(stepsPerRestart) == 0) {
                restart(pick(cluster.members()));
            }
            if (random.nextInt(stepsPerCallbackFault) == 0) {
                breakCallback(pick(cluster.members()));
            }
            if (hasBusyHosts) {
                var nanos = random.nextInt(4) * cluster.scenario().timing().heartbeatNanos() / 4;
                pick(cluster.members()).setLinger(_ -> nanos);
            }
            if (cluster.time().now() >= deleteAt && random.nextInt(8) == 0) {
                deleteOn(pick(cluster.members()));
            }
            cluster.step();
        }
    }

    private void breakCallback(SimulatedHost host) {
        switch (random.nextInt(4)) {
            case 0 -> host.clearFaults();
            case 1 -> {
                var lane = pick(List.of("apply", "snapshot", "watch"));
                cluster.note("a callback blocks");
                host.reach(process -> process.stall(lane, random.nextLong(BLOCK_NANOS_MAX)));
            }
            default ->
                    host.setFault(
                            pick(List.of(FaultyRegisters.Callback.values())),
                            pick(List.of(FaultyRegisters.Fault.values())));
        }
    }

    private void restart(SimulatedHost host) {
        if (random.nextInt(4) == 0) {
            host.close();
        }
        if (cluster.canSpareDiskOf(host.id())) {
            var directory = random.nextInt(3) == 0 ? "log" : "snapshots/" + pickGroup().value();
            host.corrupt(directory, pick(List.of(FileCorruption.values())));
            host.startAndFail(random.nextInt(20));
        }
        var outage = random.nextLong(cluster.scenario().timing().electionMaxNanos());
        cluster.time().after(outage, host::start);
    }

    private void deleteOn(SimulatedHost host) {
        cluster.markDeleted(DELETED);
        host.reach(process -> track("delete", process.host().delete(DELETED)));
    }

    private boolean isDeletedEverywhere() {
        return cluster.members().stream().noneMatch(it -> it.host().groups().contains(DELETED));
    }

    /// A move that was in progress may create one more replica.
    private void finishDeletion() {
        cluster.runUntil(
                "the group is deleted",
                10,
                () -> {
                    cluster.members().forEach(this::deleteOn);
                    cluster.run(3);
                    return isDeletedEverywhere();
                });
    }

    /// Repeats the creation on any of a group's hosts until it has succeeded.
    private void createGroups() {
        initialHosts.forEach((group, hosts) -> {
            if (cluster.membership(group).isEmpty() && random.nextInt(4) == 0) {
                cluster.hostOf(pick(hosts))
                        .reach(process ->
                                track(
                                        "create",
                                        process.host().create(group, new TreeSet<>(hosts))));
            }
        });
    }

    private void operate(SimulatedHost simulated) {
        var host = simulated.host();
        var group = pickGroup();
        var voters = List.copyOf(cluster.membership(group).voters());
        switch (random.nextInt(10)) {
            case 0 -> track("stop", host.stop(group));
            case 1, 2 -> host.groups().forEach(each -> track("start", host.start(each)));
            case 3 -> {
                var begun = cluster.time().now();
                track(
                        "drain",
                        host.drain().thenRun(() -> cluster.quorums().onDrained(simulated, begun)));
            }
            case 4 -> host.undrain();
            default -> {
                var others = new ArrayList<>(cluster.ids());
                voters.forEach(voter -> others.remove(RaftHost.hostOf(voter)));
                if (!voters.isEmpty() && !others.isEmpty()) {
                    track("move", host.move(group, RaftHost.hostOf(pick(voters)), pick(others)));
                }
            }
        }
    }

    private void track(String what, CompletableFuture<?> operation) {
        cluster.note("operator: " + what);
        var _ = operation.thenRun(() -> cluster.note("operator: " + what + " succeeded"));
    }

    private void recover() {
        cluster.note("the faults stop");
        cluster.members().forEach(SimulatedHost::clearFaults);
        faults.end();
        cluster.run(3 + BLOCK_NANOS_MAX / cluster.scenario().timing().electionMaxNanos());
        for (var each : cluster.members()) {
            var host = each.host();
            host.undrain();
            host.groups().forEach(group -> track("start", host.start(group)));
        }
        cluster.runUntil(
                "all groups exist",
                60,
                () -> {
                    createGroups();
                    return cluster.groups().stream()
                            .noneMatch(group -> cluster.membership(group).isEmpty());
                });
        var isDeleting = !cluster.groups().contains(DELETED);
        if (isDeleting) {
            finishDeletion();
        }
        new HostLivenessCheck(cluster, clients).run(pick(cluster.members()), random.nextBoolean());
        if (isDeleting && !isDeletedEverywhere()) {
            throw new Violation("DeletedStaysDeleted", DELETED + " has a replica again");
        }
        cluster.groups().forEach(group -> cluster.group(group).durability().checkEveryoneHasAll());
        initialHosts.keySet().forEach(group -> cluster.group(group).checkLinearizability());
    }

    private GroupId pickGroup() {
        return new GroupId(1 + random.nextInt(initialHosts.size()));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
