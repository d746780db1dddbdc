package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.testkit.fault.Fault;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.raft.testkit.world.ProcessingDelays;

import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Everything that a seed decides: the group, its clients and its faults. Each seed chooses kinds
/// of faults and their frequency. So some runs are rough and some are quiet, which finds bugs that
/// need a long quiet time.
///
/// @param faults the mean time between two faults of a kind, in nanoseconds
/// @param tasks the mean time between two operator tasks of a kind, in nanoseconds
/// @param clockDrift the largest deviation of a clock's speed, as a fraction
/// @param faultyNanos the duration of the first phase, with faults
public record Scenario(
        int members,
        Timing timing,
        Limits limits,
        ProtocolOptions options,
        SnapshotOptions snapshots,
        NetworkConditions network,
        ProcessingDelays processingDelays,
        Map<Fault, Long> faults,
        Map<OperatorTask, Long> tasks,
        double clockDrift,
        int clients,
        int keys,
        Delay thinkTime,
        long faultyNanos) {

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000 * MILLISECOND;

    public static Scenario draw(RandomGenerator random) {
        var heartbeat = random.nextLong(20, 80) * MILLISECOND;
        var electionMin = heartbeat * random.nextInt(4, 10);
        var timing = new Timing(heartbeat, electionMin, electionMin + electionMin / 2 + heartbeat);
        var faults = drawFaults(random, timing);
        var drift = random.nextBoolean() ? 0 : drawDrift(random);
        return new Scenario(
                drawMembers(random),
                timing,
                drawLimits(random),
                drawOptions(random, faults, drift),
                drawSnapshots(random, timing),
                drawNetwork(random, timing),
                drawProcessingDelays(random),
                faults,
                drawTasks(random, timing),
                drift,
                random.nextInt(1, 7),
                random.nextInt(1, 7),
                new Delay(0, random.nextLong(5, 200) * MILLISECOND),
                random.nextLong(12, 30) * timing.electionMaxNanos());
    }

    /// The network and the processing delays after the faults.
    NetworkConditions healthyNetwork() {
        return NetworkConditions.perfect(new Delay(MILLISECOND, MILLISECOND));
    }

    private static int drawMembers(RandomGenerator random) {
        return switch (random.nextInt(20)) {
            case 0 -> 1;
            case 1 -> 2;
            case 2, 3 -> 4;
            case 4, 5, 6, 7 -> 5;
            default -> 3;
        };
    }

    /// Usually as much as real clocks have; sometimes so much that it exposes a leader that ignores
    /// drift.
    private static double drawDrift(RandomGenerator random) {
        return random.nextDouble() * (random.nextInt(3) == 0 ? 0.3 : 0.05);
    }

    private static Limits drawLimits(RandomGenerator random) {
        if (random.nextInt(4) == 0) {
            return Limits.DEFAULT;
        }
        var entries = random.nextInt(1, 20);
        var bytes = random.nextInt(1, 400);
        var inFlight = random.nextInt(1, 8);
        var inFlightBytes = random.nextInt(1, 2_000);
        var uncommitted = random.nextInt(3, 200);
        return new Limits(entries, bytes, inFlight, inFlightBytes, uncommitted, 20L * uncommitted);
    }

    /// Lease reads are used only if all clocks are within the allowed drift.
    private static ProtocolOptions drawOptions(
            RandomGenerator random, Map<Fault, Long> faults, double drift) {
        var mayLease = !faults.containsKey(Fault.BAD_CLOCK) && random.nextBoolean();
        var defaults = ProtocolOptions.DEFAULT;
        return new ProtocolOptions(
                defaults.priority(),
                mayLease ? (1 + drift) / (1 - drift) - 1 : ProtocolOptions.NO_LEASE,
                new ProtocolOptions.Retention(random.nextLong(0, 21), Long.MAX_VALUE),
                random.nextLong(0, 40));
    }

    /// A third of the groups take snapshots only on request.
    private static SnapshotOptions drawSnapshots(RandomGenerator random, Timing timing) {
        var isByHand = random.nextInt(3) == 0;
        var entries = random.nextLong(5, 61);
        var chunk = random.nextInt(100, 4_000);
        var transfer =
                new SnapshotTransferLimits(
                        chunk,
                        chunk * random.nextInt(1, 5),
                        random.nextLong(100_000, 10_000_000),
                        timing.electionMaxNanos(),
                        random.nextInt(1, 6),
                        random.nextInt(1, 4));
        return new SnapshotOptions(
                isByHand ? SnapshotPolicy.MANUAL : SnapshotPolicy.everyEntries(entries),
                new MergePolicy(1 + (int) entries % 4, 10L * chunk, timing.electionMaxNanos()),
                transfer);
    }

    private static NetworkConditions drawNetwork(RandomGenerator random, Timing timing) {
        return new NetworkConditions(
                new Delay(
                        random.nextLong(MILLISECOND / 10, 2 * MILLISECOND),
                        random.nextLong(MILLISECOND / 10, timing.heartbeatNanos() / 2)),
                new Delay(0, timing.electionMaxNanos()),
                sometimes(random, 0.1),
                sometimes(random, 0.2),
                sometimes(random, 0.05),
                random.nextDouble(),
                random.nextBoolean());
    }

    private static double sometimes(RandomGenerator random, double max) {
        return random.nextBoolean() ? 0 : random.nextDouble() * max;
    }

    private static ProcessingDelays drawProcessingDelays(RandomGenerator random) {
        return new ProcessingDelays(
                new Delay(1_000, random.nextLong(1_000, MILLISECOND)),
                new Delay(10_000, random.nextLong(10_000, 5 * MILLISECOND)));
    }

    private static Map<Fault, Long> drawFaults(RandomGenerator random, Timing timing) {
        var faults = new EnumMap<Fault, Long>(Fault.class);
        for (var fault : Fault.values()) {
            if (random.nextBoolean()) {
                var rarity = fault == Fault.CRASH_OF_ALL ? 3 : 1;
                var timeouts = random.nextLong(2, 20);
                faults.put(fault, rarity * timeouts * timing.electionMaxNanos());
            }
        }
        return faults;
    }

    /// Half of the groups have no operator, because some bugs need a long undisturbed time.
    private static Map<OperatorTask, Long> drawTasks(RandomGenerator random, Timing timing) {
        var tasks = new EnumMap<OperatorTask, Long>(OperatorTask.class);
        if (random.nextBoolean()) {
            return tasks;
        }
        for (var task : OperatorTask.values()) {
            if (random.nextBoolean()) {
                tasks.put(task, random.nextLong(2, 16) * timing.electionMaxNanos());
            }
        }
        return tasks;
    }
}
