package io.balsa.simulator.property.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.RaftState.ApplyState;
import io.balsa.raft.model.DiskState;
import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// When each member could not know that leases were renewable: it had not heard from a leader, was
/// paused, could not write to its disk or apply entries, or saw an election. It errs on the long
/// side.
public final class Interruptions {
    private static final long SAMPLE_NANOS = MILLISECONDS.toNanos(50);

    /// Shorter silences are part of normal operation. A member may see one end a poll later.
    private static final long SILENCE_NANOS_MIN =
            MILLISECONDS.toNanos(ClusterSettings.ELECTION_MILLIS_MIN - 10) - SAMPLE_NANOS;

    /// A member polls at other instants than this class samples.
    private static final long MARGIN_NANOS = MILLISECONDS.toNanos(150);

    private final SimulatedCluster cluster;
    private final World world;
    private final Map<SimulatedProcess, Timeline> timelines = new HashMap<>();

    private record Interruption(long endedAt, long nanos) {}

    private static final class Timeline {
        final List<Interruption> ended = new ArrayList<>();
        long contactAt;
        long term = -1;
        boolean wasBlocked;

        Timeline(long startedAt) {
            contactAt = startedAt;
        }
    }

    public Interruptions(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        world.time().after(SAMPLE_NANOS, this::samplePeriodically);
    }

    /// The total length of a member's interruptions that have ended since `time`, and of the
    /// present one: a member may complete a read before it has noticed the end.
    long nanosSince(SimulatedProcess member, long time) {
        sample();
        var timeline = timeline(member);
        var silence = world.now() - timeline.contactAt;
        var present =
                timeline.wasBlocked || silence >= SILENCE_NANOS_MIN ? silence + MARGIN_NANOS : 0;
        return present
                + timeline.ended.stream()
                        .filter(each -> each.endedAt + MARGIN_NANOS >= time)
                        .mapToLong(each -> each.nanos + MARGIN_NANOS)
                        .sum();
    }

    /// When a member's latest interruption ended; 0 if it has had none.
    long lastEnd(SimulatedProcess member) {
        var ended = timeline(member).ended;
        return ended.isEmpty() ? 0 : ended.getLast().endedAt;
    }

    private Timeline timeline(SimulatedProcess member) {
        return timelines.computeIfAbsent(member, _ -> new Timeline(world.now() - SAMPLE_NANOS));
    }

    private void samplePeriodically() {
        world.time().after(SAMPLE_NANOS, this::samplePeriodically);
        sample();
    }

    private void sample() {
        cluster.members().stream().filter(SimulatedServer::isUp).forEach(this::sample);
    }

    private void sample(SimulatedServer member) {
        var process = member.running().process();
        var timeline = timeline(process);
        var state = member.state();
        var contactAt = world.now() - state.leaderContactAgeNanos();
        if (process.control().isPaused()
                || state.disk() != DiskState.WRITABLE
                || state.apply() == ApplyState.STALLED) {
            timeline.wasBlocked = true;
        } else if (state.leader() != null && contactAt > timeline.contactAt) {
            var gap = world.now() - timeline.contactAt;
            if (timeline.wasBlocked || gap >= SILENCE_NANOS_MIN || state.term() != timeline.term) {
                timeline.ended.add(new Interruption(world.now(), gap));
            }
            timeline.contactAt = contactAt;
            timeline.term = state.term();
            timeline.wasBlocked = false;
        }
    }
}
