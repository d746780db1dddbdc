package io.balsa.server.service.health;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.core.MemberId;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// The latest health report of each other member. Reports may be lost, duplicated, delayed and
/// reordered. Thread-safe.
final class PeerReports {
    /// Members report every second.
    static final long FRESH_NANOS = SECONDS.toNanos(3);

    private static final int CLOCK_SAMPLES = 5;

    private final ServiceRuntime runtime;

    // Guarded by this.
    private final Map<MemberId, Peer> peers = new HashMap<>();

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
        static Known ofSelf(HealthReport report) {
            return new Known(report, 0, Long.MAX_VALUE, OptionalLong.of(0));
        }

        boolean isFresh() {
            return ageNanos <= FRESH_NANOS;
        }
    }

    private static final class Peer {
        HealthReport report = HealthReport.getDefaultInstance();
        @Nullable Long receivedAt;
        @Nullable Long disconnectedAt;

        /// Each is too low by the time that its report took, so the highest is the most accurate.
        final ArrayDeque<Long> clockOffsets = new ArrayDeque<>();
    }

    PeerReports(ServiceRuntime runtime) {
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
        peer.clockOffsets.addLast(report.getSentUnixMs() - runtime.wallClock().millis());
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
                        : OptionalLong.of(Collections.max(peer.clockOffsets)));
    }

    private long age(@Nullable Long time) {
        return time == null ? Long.MAX_VALUE : runtime.scheduler().nanoTime() - time;
    }

    /// Forgets all other members.
    synchronized void retain(Set<MemberId> members) {
        peers.keySet().retainAll(members);
    }
}
