package io.balsa.server.kernel.time;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.command.RevisionTimes;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The time of day, from the clocks of all members, so that no one of them can be wrong unnoticed.
/// Thread-safe.
///
/// A clock has two kinds of witness: the clock of another member that shows the same time, and the
/// monotonic clock, which shows that it has not jumped since the last certain reading. A reading is
/// in doubt if no clock has a witness, or if the two kinds vouch for different times. A doubt that
/// lasts is decided for the clocks that agree, or else for this member's own.
public final class ClusterClock {
    private static final long DOUBT_NANOS_MAX = SECONDS.toNanos(30);

    private final InstantSource own;
    private final LongSupplier nanoTime;
    private final Peers peers;

    // Guarded by this.
    private @Nullable Certain last;
    private long certainNanos;

    /// When the time last jumped, or this clock was created, and what it was without any jump that
    /// no other member has confirmed.
    private long steadyNanos;

    private long beforeJumpMillis;

    /// What is known about the other members.
    public interface Peers {
        /// Whether there are any voters among them.
        boolean exist();

        /// The Unix times that the clocks of those who have reported recently show now.
        List<Long> clockMillis();
    }

    /// The time at one instant.
    ///
    /// @param millis in Unix time. In doubt, it continues from the last certain reading
    public record Reading(long millis, boolean isCertain) {}

    /// @param isAgreed whether it is the time of several members
    private record Certain(long millis, boolean isAgreed) {}

    public ClusterClock(InstantSource own, LongSupplier nanoTime, Peers peers) {
        this.own = own;
        this.nanoTime = nanoTime;
        this.peers = peers;
        this.certainNanos = nanoTime.getAsLong();
        this.steadyNanos = certainNanos;
    }

    /// Call it regularly: a monotonic clock drifts.
    public synchronized Reading read() {
        var nanos = nanoTime.getAsLong();
        var clocks = new ArrayList<>(List.of(own.millis()));
        clocks.addAll(peers.clockMillis());
        long expected =
                last == null
                        ? clocks.getFirst()
                        : last.millis + NANOSECONDS.toMillis(nanos - certainNanos);
        var agreed = clocks.stream().filter(each -> near(each, clocks).count() > 1).findFirst();
        var steady = near(expected, clocks).findFirst().filter(_ -> last != null || !peers.exist());
        var isInDoubt =
                agreed.isPresent()
                        ? steady.isPresent() && !agree(agreed.get(), expected)
                        : steady.isEmpty();
        if (isInDoubt && nanos - certainNanos < DOUBT_NANOS_MAX) {
            return new Reading(expected, false);
        }
        long millis = agreed.or(() -> steady).orElse(clocks.getFirst());
        if (last != null && !agree(millis, expected)) {
            var continued = beforeJumpMillis + NANOSECONDS.toMillis(nanos - steadyNanos);
            var isConfirmed = last.isAgreed || beforeJumpMillis == 0;
            beforeJumpMillis = isConfirmed ? expected : Math.min(expected, continued);
            steadyNanos = nanos;
        }
        last = new Certain(millis, agreed.isPresent());
        certainNanos = nanos;
        return new Reading(millis, true);
    }

    private static Stream<Long> near(long millis, List<Long> clocks) {
        return clocks.stream().filter(other -> agree(millis, other));
    }

    private static boolean agree(long millis, long otherMillis) {
        return Math.abs(millis - otherMillis) <= RevisionTimes.SKEW_MILLIS_MAX;
    }

    /// Tells it the last time that the cluster had recorded before this member started.
    synchronized void resumeAfter(long millis) {
        beforeJumpMillis = beforeJumpMillis == 0 ? millis : Math.min(beforeJumpMillis, millis);
    }

    /// A Unix time that is certainly at least `age` ago, for deleting what is older. A clock that
    /// no other member confirms may have jumped ahead, also while this member was down. So such a
    /// jump counts only once it is that old itself.
    public synchronized long cutoffMillis(Duration age) {
        var now = read().millis;
        var steady = Duration.ofNanos(nanoTime.getAsLong() - steadyNanos);
        var isTrusted = (last != null && last.isAgreed) || steady.compareTo(age) >= 0;
        return (isTrusted ? now : Math.min(now, beforeJumpMillis + steady.toMillis()))
                - age.toMillis();
    }
}
