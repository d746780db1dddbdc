package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.time.ClusterClock;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The latest health report of each other member. Reports may be lost, duplicated, delayed and
/// reordered. Thread-safe.
public final class PeerReports implements ClusterClock.Peers {
    /// Members report every second.
    static final long FRESH_NANOS = SECONDS.toNanos(3);

    private static final int CLOCK_SAMPLES = 5;

    private final ServiceRuntime runtime;
    private final Supplier<RaftState> state;

    // Guarded by this.
    private final Map<MemberId, Peer> peers = new TreeMap<>();

    /// What is known about a member at one time.
    ///
    /// @param report the default instance if there is none
    /// @param ageNanos the time since it arrived; `Long.MAX_VALUE` if there is none
    /// @param disconnectedNanosAgo the time since an attempt to connect failed; `Long.MAX_VALUE`
    ///   for never
    /// @param clockOffsetMillis how far its time of day is ahead of this member's
    record Known(
            HealthReport report,
            long ageNanos,
            long disconnectedNanosAgo,
            OptionalLong clockOffsetMillis) {
        Known {
            if (report.getState() == State.UNRECOGNIZED) { // Of a newer member.
                report = report.toBuilder().clearState().build();
            }
        }

        static Known ofSelf(HealthReport report) {
            return new Known(report, 0, Long.MAX_VALUE, OptionalLong.of(0));
        }

        boolean isFresh() {
            return ageNanos <= FRESH_NANOS;
        }

        /// Whether its report is fresh, and no attempt to connect has failed since.
        boolean isHeard() {
            return ageNanos <= Math.min(FRESH_NANOS, disconnectedNanosAgo);
        }
    }

    private static final class Peer {
        HealthReport report = HealthReport.getDefaultInstance();
        @Nullable Long receivedAt;
        @Nullable Long disconnectedAt;

        /// From this member's monotonic clock, in milliseconds. Each is too low by the time that
        /// its report took, so the highest is the most accurate.
        final ArrayDeque<Long> clockOffsets = new ArrayDeque<>();
    }

    public PeerReports(ServiceRuntime runtime, Supplier<RaftState> state) {
        this.state = state;
        this.runtime = runtime;
    }

    synchronized void add(MemberId from, HealthReport report) {
        var peer = peers.computeIfAbsent(from, _ -> new Peer());
        if (report.getIncarnation() != peer.report.getIncarnation()) {
            peer.clockOffsets.clear();
        } else if (report.getSequence() <= peer.report.getSequence()) {
            return;
        }
        peer.report = report;
        peer.receivedAt = runtime.scheduler().nanoTime();
        if (peer.clockOffsets.size() == CLOCK_SAMPLES) {
            peer.clockOffsets.removeFirst();
        }
        peer.clockOffsets.addLast(report.getSentUnixMs() - monotonicMillis());
    }

    private long monotonicMillis() {
        return NANOSECONDS.toMillis(runtime.scheduler().nanoTime());
    }

    private long clockMillis(Peer peer) {
        return monotonicMillis() + Collections.max(peer.clockOffsets);
    }

    @Override
    public synchronized List<Long> clockMillis() {
        return peers.values().stream()
                .filter(peer -> age(peer.receivedAt) <= FRESH_NANOS)
                .filter(peer -> peer.clockOffsets.size() > 1 || !isBehind(peer))
                .map(this::clockMillis)
                .toList();
    }

    /// After only one report, that may just be its delay.
    private boolean isBehind(Peer peer) {
        return runtime.wallClock().millis() - clockMillis(peer) > RevisionTimes.SKEW_MILLIS_MAX;
    }

    @Override
    public boolean exist() {
        var now = state.get();
        return !now.membership().voters().equals(Set.of(now.member()));
    }

    synchronized void onDisconnected(MemberId member) {
        peers.computeIfAbsent(member, _ -> new Peer()).disconnectedAt =
                runtime.scheduler().nanoTime();
    }

    synchronized Known of(MemberId member) {
        var peer = peers.getOrDefault(member, new Peer());
        return new Known(
                peer.report,
                age(peer.receivedAt),
                age(peer.disconnectedAt),
                peer.clockOffsets.size() < CLOCK_SAMPLES
                        ? OptionalLong.empty()
                        : OptionalLong.of(clockMillis(peer) - runtime.wallClock().millis()));
    }

    private long age(@Nullable Long time) {
        return time == null ? Long.MAX_VALUE : runtime.scheduler().nanoTime() - time;
    }

    /// Forgets all other members.
    synchronized void retain(Set<MemberId> members) {
        peers.keySet().retainAll(members);
    }
}
