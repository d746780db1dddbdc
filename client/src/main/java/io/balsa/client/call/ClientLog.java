package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.internal.ClientRuntime;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Decides what a client logs. An election or a member restart does not cause a warning, and the
/// log volume does not grow with the number of calls.
public final class ClientLog {
    /// Longer than an election takes.
    private static final long WARN_AFTER_NANOS = SECONDS.toNanos(10);

    private static final long WARN_AGAIN_NANOS = SECONDS.toNanos(60);

    /// Failures that are further apart do not belong to one outage.
    private static final long GAP_NANOS_MAX = SECONDS.toNanos(60);

    /// The minimum interval between lines about attempts on one member, and between lines about
    /// leases.
    private static final long PAUSE_NANOS = SECONDS.toNanos(1);

    private final ClientRuntime runtime;

    /// Bounded by the number of connections.
    private final Map<Endpoint, Failures> failures = new ConcurrentHashMap<>();

    /// Guarded by this.
    private long nextLossAt;

    ClientLog(ClientRuntime runtime) {
        this.runtime = runtime;
        this.nextLossAt = runtime.nanoTime();
    }

    /// Records a failed attempt on this member.
    void onFailure(Endpoint member, CallFailure failure) {
        if (failure.reason().isTransient()) {
            failures.computeIfAbsent(member, Failures::new).add(failure);
        }
    }

    void onSuccess(Endpoint member) {
        var known = failures.get(member);
        if (known != null) {
            known.end();
        }
    }

    /// Records the loss of a lease that was being kept alive.
    public synchronized void onLeaseLost(CallFailure why) {
        var now = runtime.nanoTime();
        if (now - nextLossAt >= 0) {
            nextLossAt = now + PAUSE_NANOS;
            runtime.log(Level.WARNING, "lease lost: " + why.getMessage());
        }
    }

    /// The failures of one member.
    private final class Failures {
        private final Endpoint member;
        private long nextDetailAt = runtime.nanoTime();
        private long nextWarningAt = nextDetailAt;
        private long firstAt;
        private long lastAt;
        private boolean isFailing;
        private boolean hasWarned;

        Failures(Endpoint member) {
            this.member = member;
        }

        synchronized void add(CallFailure failure) {
            var now = runtime.nanoTime();
            if (now - nextDetailAt >= 0) {
                nextDetailAt = now + PAUSE_NANOS;
                runtime.log(Level.DEBUG, "attempt failed: " + failure.getMessage());
            }
            if (failure.reason() == FailureReason.NOT_LEADER) {
                return; // A healthy follower responds this way.
            }
            if (!isFailing || now - lastAt > GAP_NANOS_MAX) {
                isFailing = true;
                firstAt = now;
            }
            lastAt = now;
            if (now - firstAt >= WARN_AFTER_NANOS && now - nextWarningAt >= 0) {
                nextWarningAt = now + WARN_AGAIN_NANOS;
                hasWarned = true;
                var seconds = NANOSECONDS.toSeconds(now - firstAt);
                runtime.log(
                        Level.WARNING,
                        "member has been failing for %d s: %s"
                                .formatted(seconds, failure.getMessage()));
            }
        }

        synchronized void end() {
            if (hasWarned) {
                runtime.log(Level.INFO, "member has recovered: " + member);
            }
            isFailing = false;
            hasWarned = false;
        }
    }
}
