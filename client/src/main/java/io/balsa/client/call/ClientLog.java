package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Decides what a client logs. An election or the restart of a member is no reason for a warning,
/// and the number of lines does not grow with the number of calls.
public final class ClientLog {
    /// Longer than an election takes.
    private static final long WARN_AFTER_NANOS = SECONDS.toNanos(10);

    private static final long WARN_AGAIN_NANOS = SECONDS.toNanos(60);

    /// Failures that are further apart do not belong to one outage.
    private static final long GAP_NANOS_MAX = SECONDS.toNanos(60);

    /// Between two lines about the attempts at a member, and between two about leases.
    private static final long PAUSE_NANOS = SECONDS.toNanos(1);

    private final ClientRuntime runtime;

    /// No more than there are connections.
    private final Map<Endpoint, Failures> failures = new ConcurrentHashMap<>();

    /// Guarded by this.
    private long nextLossAt;

    ClientLog(ClientRuntime runtime) {
        this.runtime = runtime;
        this.nextLossAt = runtime.nanoTime();
    }

    /// An attempt at this member has failed.
    void onFailure(Endpoint member, CallFailure failure) {
        if (failure.reason().isTransient()) {
            failures.computeIfAbsent(member, Failures::new).add(failure);
        }
    }

    void onAnswer(Endpoint member) {
        var known = failures.get(member);
        if (known != null) {
            known.end();
        }
    }

    /// A lease has ended that its holder wanted to keep.
    public synchronized void onLeaseLost(CallFailure why) {
        var now = runtime.nanoTime();
        if (now - nextLossAt >= 0) {
            nextLossAt = now + PAUSE_NANOS;
            runtime.log(Level.WARNING, "a lease is lost: " + why.getMessage());
        }
    }

    /// Those of one member.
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
                runtime.log(Level.DEBUG, "an attempt failed: " + failure.getMessage());
            }
            if (failure.reason() == FailureReason.NOT_LEADER) {
                return; // Nothing is wrong with a follower.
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
                        "a member has failed for %d s: %s"
                                .formatted(seconds, failure.getMessage()));
            }
        }

        synchronized void end() {
            if (hasWarned) {
                runtime.log(Level.INFO, "a member answers again: " + member);
            }
            isFailing = false;
            hasWarned = false;
        }
    }
}
