package io.balsa.scenarios.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// The faults and their times. The same seed gives the same plan, whatever the members do.
///
/// @param seed determines the whole plan
record FaultPlan(long seed, List<Step> steps) {
    private static final int QUIET_MILLIS_MAX = 2_500;
    private static final int HOLD_MILLIS_MIN = 800;
    private static final int HOLD_MILLIS_MAX = 5_000;
    private static final int RESTARTS_MAX = 6;
    private static final List<String> SUBDIRECTORIES =
            List.of(".", "log", "snapshots", "revisions", "recovery");

    /// The percentage of steps with two faults at the same time.
    private static final int TWICE_PERCENT = 30;

    /// The kinds of faults. Each is used once before any is used again.
    private enum Kind {
        PARTITION,
        DROP_INBOUND,
        DROP_OUTBOUND,
        KILL,
        KILL_ALL,
        PAUSE,
        FULL_DISK,
        ALL_DISKS_FULL,
        RESTART_STORM,
        CHANGE_VOTERS,
        TRANSFER_LEADERSHIP,
        THROTTLE,
        LOSE_DISK,
        POWER_CUT,
        POWER_CUT_OF_ALL,
        STALLED_DISK,
        ROTTEN_VALUE,
        ROTTEN_FILE,
        ROLLING_RESTART
    }

    /// A quiet period, then these faults, which last for `hold`.
    record Step(Duration quiet, List<Fault> faults, Duration hold) {
        Duration length() {
            return quiet.plus(hold);
        }
    }

    /// @param length the steps take at least this long
    static FaultPlan generate(long seed, int members, Duration length) {
        return new Generator(seed, members).plan(length);
    }

    private static final class Generator {
        private final long seed;
        private final int members;
        private final SplittableRandom random;
        private final List<Kind> deck = new ArrayList<>();

        Generator(long seed, int members) {
            this.seed = seed;
            this.members = members;
            this.random = new SplittableRandom(seed);
        }

        FaultPlan plan(Duration length) {
            var steps = new ArrayList<Step>();
            var planned = Duration.ZERO;
            while (planned.compareTo(length) < 0) {
                var step = step();
                steps.add(step);
                planned = planned.plus(step.length());
            }
            return new FaultPlan(seed, List.copyOf(steps));
        }

        private Step step() {
            var faults = new ArrayList<Fault>();
            var first = kind();
            faults.add(fault(first));
            if (random.nextInt(100) < TWICE_PERCENT) {
                var second = kind();
                if (isSurvivable(first, second)) {
                    faults.add(fault(second));
                }
            }
            return new Step(
                    Duration.ofMillis(random.nextInt(QUIET_MILLIS_MAX)),
                    List.copyOf(faults),
                    Duration.ofMillis(random.nextInt(HOLD_MILLIS_MIN, HOLD_MILLIS_MAX)));
        }

        /// A loss of data must not be combined with another or with a change of the voters, because
        /// the majority could be lost. An operator restarts only a healthy cluster.
        private static boolean isSurvivable(Kind first, Kind second) {
            var risky = EnumSet.of(Kind.LOSE_DISK, Kind.ROTTEN_FILE, Kind.CHANGE_VOTERS);
            return !(risky.contains(first) && risky.contains(second))
                    && !EnumSet.of(first, second).contains(Kind.ROLLING_RESTART);
        }

        private Fault fault(Kind kind) {
            return switch (kind) {
                case PARTITION -> new Fault.Partition(randomMembers(1, members / 2));
                case DROP_INBOUND -> new Fault.DropInbound(victim());
                case DROP_OUTBOUND -> new Fault.DropOutbound(victim());
                case KILL -> new Fault.Kill(victim());
                case KILL_ALL -> new Fault.KillAll();
                case PAUSE -> new Fault.Pause(victim());
                case FULL_DISK -> new Fault.FullDisk(victim(), random.nextBoolean());
                case ALL_DISKS_FULL -> new Fault.AllDisksFull();
                case RESTART_STORM ->
                        new Fault.RestartStorm(randomMember(), random.nextInt(2, RESTARTS_MAX + 1));
                case CHANGE_VOTERS ->
                        new Fault.ChangeVoters(randomMembers(members / 2 + 1, members));
                case TRANSFER_LEADERSHIP -> new Fault.TransferLeadership();
                case THROTTLE -> new Fault.Throttle(victim());
                case LOSE_DISK -> new Fault.LoseDisk(victim());
                case POWER_CUT -> new Fault.PowerCut(victim());
                case POWER_CUT_OF_ALL -> new Fault.PowerCutOfAll();
                case STALLED_DISK -> new Fault.StalledDisk(victim());
                case ROTTEN_VALUE -> new Fault.RottenValue(victim());
                case ROTTEN_FILE ->
                        new Fault.RottenFile(
                                victim(),
                                SUBDIRECTORIES.get(random.nextInt(SUBDIRECTORIES.size())));
                case ROLLING_RESTART -> new Fault.RollingRestart();
            };
        }

        private Kind kind() {
            if (deck.isEmpty()) {
                deck.addAll(List.of(Kind.values()));
            }
            return deck.remove(random.nextInt(deck.size()));
        }

        /// The leader half of the time, otherwise a random member.
        private int victim() {
            return random.nextBoolean() ? Fault.LEADER : randomMember();
        }

        private int randomMember() {
            return random.nextInt(1, members + 1);
        }

        private SortedSet<Integer> randomMembers(int fewest, int most) {
            var count = random.nextInt(fewest, most + 1);
            var chosen = new TreeSet<Integer>();
            while (chosen.size() < count) {
                chosen.add(randomMember());
            }
            return chosen;
        }
    }
}
