package io.balsa.simulator.property.keys;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;
import io.balsa.wire.v1.ErrorDetail;

import org.jspecify.annotations.Nullable;

/// A member that has been without a leader throughout a write reports it as not applied, even if it
/// times out during a retry. Its client can then safely send it elsewhere.
///
/// A member is not judged if it shuts down, if its clock was skewed, or if it is paused for so long
/// that one attempt may take the whole timeout.
public record NoNeedlessDoubt(SimulatedCluster cluster) implements Property {
    /// Less than any request timeout, which includes two election timeouts.
    public static final long PAUSE_MILLIS_MAX = 3 * ClusterSettings.ELECTION_MILLIS_MIN / 2;

    private static final long SAMPLE_MILLIS = 10;

    /// A client sends a request. Null if the member is down or has a leader.
    public @Nullable Call begin(String address) {
        var member = cluster.memberAt(address);
        if (member == null || !member.isUp() || member.state().leader() != null) {
            return null;
        }
        var call = new Call(cluster.world(), member);
        call.sample();
        return call;
    }

    /// A request to a member without a leader.
    public static final class Call {
        private final World world;
        private final SimulatedServer member;
        private final SimulatedProcess process;
        private final long sentAt;
        private long pausedMillis;
        private boolean hasEnded;

        private Call(World world, SimulatedServer member) {
            this.world = world;
            this.member = member;
            this.process = member.running().process();
            this.sentAt = process.nanoTime();
        }

        private void sample() {
            if (!hasEnded) {
                pausedMillis += process.control().isPaused() ? SAMPLE_MILLIS : 0;
                world.time().after(MILLISECONDS.toNanos(SAMPLE_MILLIS), this::sample);
            }
        }

        /// The call has ended.
        ///
        /// @param error null unless the member has responded with an error
        public void onEnd(@Nullable ErrorDetail error) {
            hasEnded = true;
            if (error == null || !isJudged()) {
                return;
            }
            if (pausedMillis > 0) {
                world.count("keys: a request fails at a paused member without a leader");
            }
            if (error.getMayHaveHappened()) {
                world.fail(
                        NoNeedlessDoubt.class,
                        "%s had no leader, but reports that a write may have been applied (%s)"
                                .formatted(member, error.getReason()));
            }
        }

        private boolean isJudged() {
            return process.control().isAlive()
                    && !member.isStopping()
                    && member.host().hasAccurateClock()
                    && pausedMillis <= PAUSE_MILLIS_MAX
                    && member.state().leader() == null
                    && member.state().leaderContactAgeNanos() > process.nanoTime() - sentAt;
        }
    }
}
