package io.balsa.raft.testkit.simulation;

import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.property.DurabilityOfAcknowledgedWrites;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Simulates one group with its clients and its faults. One seed decides everything, so the same
/// seed always gives exactly the same run.
public final class Simulation<R> {
    /// Roughly how often per run a file is corrupted, if the group can tolerate it at that time.
    private static final long CORRUPTIONS = 12;

    /// Roughly how often per run a member requests a snapshot, if its state machine has any.
    private static final long SNAPSHOT_REQUESTS = 6;

    private final long seed;
    private final boolean corruptsFiles;
    private final SplittableRandom random;
    private final Scenario scenario;
    private final SimulatedTime time = new SimulatedTime();
    private final Trace trace;
    private final Coverage coverage = new Coverage();
    private final CheckedGroup checked;
    private final DurabilityOfAcknowledgedWrites durability;
    private final SimulatedGroup<R> group;
    private final RandomFaults faults;
    private final SimulatedOperator<R> operator;
    private final List<SimulatedClient<R>> clients = new ArrayList<>();

    private Simulation(long seed, SystemUnderTest<R> systemUnderTest, boolean withText) {
        this.seed = seed;
        this.corruptsFiles = systemUnderTest.corruptsFiles();
        var random = new SplittableRandom(seed);
        scenario = Scenario.draw(random.split());
        trace = withText ? Trace.textOf(time) : Trace.digestOf(time);
        checked = new CheckedGroup(trace, coverage);
        durability = checked.durability();
        var environment = new SimulatedGroup.Environment(time, trace, coverage, checked.checker());
        group = new SimulatedGroup<>(environment, scenario, systemUnderTest, random.split());
        faults = new RandomFaults(scenario, group, coverage, random.split());
        operator = new SimulatedOperator<>(scenario, group, time, random.split());
        this.random = random;
        var shared =
                new SimulatedClient.Shared(
                        time, checked.history(), checked.reads(), checked.localReads());
        for (var number = 1; number <= scenario.clients(); number++) {
            clients.add(new SimulatedClient<>(number, group, shared, scenario, random.split()));
        }
    }

    /// Runs a seed, and computes a digest of all events.
    public static <R> Report run(long seed, SystemUnderTest<R> systemUnderTest) {
        return new Simulation<>(seed, systemUnderTest, false).run();
    }

    /// Runs a seed, and also describes every event in words.
    public static <R> Report trace(long seed, SystemUnderTest<R> systemUnderTest) {
        return new Simulation<>(seed, systemUnderTest, true).run();
    }

    private Report run() {
        trace.note(seed, () -> "seed " + seed + ": " + scenario);
        Violation violation = null;
        try {
            runBothPhases();
        } catch (Violation found) {
            violation = found;
        } catch (RuntimeException broken) {
            violation = new Violation("NoExceptions", broken.toString());
            violation.initCause(broken);
        }
        var first = group.checker().violation();
        coverage.count("seeds");
        coverage.add("simulated seconds", time.now() / Scenario.SECOND);
        coverage.add("acknowledged writes", durability.count());
        for (var member : group.members()) {
            coverage.add("torn writes", member.machine().disk().tornWrites());
        }
        return new Report(
                seed, trace.digest(), coverage, first != null ? first : violation, trace.text());
    }

    private void runBothPhases() {
        group.members().forEach(SimulatedMember::start);
        clients.forEach(SimulatedClient::begin);
        faults.begin();
        operator.begin();
        var corruption = new SplittableRandom(Long.reverse(seed));
        var requests = new SplittableRandom(~seed);
        while (time.now() < scenario.faultyNanos()) {
            time.runUntil(time.now() + scenario.timing().heartbeatNanos());
            if (corruptsFiles) {
                maybeCorruptAFile(corruption);
            }
            maybeFetchSnapshot(requests);
            group.checker().stopAtViolation();
        }
        trace.note(0, () -> "the faults stop");
        clients.forEach(SimulatedClient::end);
        operator.end();
        faults.end();
        if (group.hasLostItsQuorum()) {
            coverage.count("groups that shrank around a lost log");
            checked.checkLinearizability();
            return;
        }
        var livenessCheck = new LivenessCheck<>(group, time, scenario);
        livenessCheck.run(clients.getFirst());
        livenessCheck.runWithFaultyDisks(clients.getFirst(), random);
        livenessCheck.runWithLostConnections();
        durability.checkEveryoneHasAll();
        checked.checkLinearizability();
        if (livenessCheck.recoverCorruptLogs()) {
            durability.checkEveryoneHasAll();
        }
    }

    /// @param corruptionRandom separate, so that a seed draws the same scenario with and without
    ///   corruption
    private void maybeCorruptAFile(SplittableRandom corruptionRandom) {
        if (corruptionRandom.nextLong(scenario.faultyNanos())
                < CORRUPTIONS * scenario.timing().heartbeatNanos()) {
            var member = group.members().get(corruptionRandom.nextInt(group.members().size()));
            var kinds = FileCorruption.values();
            if (group.canSpareDiskOf(member.id())) {
                member.restartCorrupted(
                        kinds[corruptionRandom.nextInt(kinds.length)], corruptionRandom);
            }
        }
    }

    private void maybeFetchSnapshot(SplittableRandom requests) {
        if (requests.nextLong(scenario.faultyNanos())
                < SNAPSHOT_REQUESTS * scenario.timing().heartbeatNanos()) {
            group.members().get(requests.nextInt(group.members().size())).fetchSnapshot();
        }
    }
}
