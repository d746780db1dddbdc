package io.balsa.raft.node.apply;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.MemberLogger;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects a blocked apply lane: a command, read or callback is slow, or waits for this member.
/// Logs the lane's stack and fails expired reads. Runs on the event loop only, except for [#arm].
public final class ApplyMonitor {
    /// How long one work item may take before the lane counts as stalled.
    static final long WARN_AFTER_NANOS = 2_000_000_000L;

    /// The minimum interval between warnings.
    private static final long WARN_INTERVAL_NANOS = 60_000_000_000L;

    /// The maximum interval between checks.
    private static final long POLL_NANOS = 1_000_000_000L;

    private static final int FRAMES_MAX = 4;
    private final MemberId self;
    private final Applier<?> applier;
    private final MemberLogger log;
    private @Nullable Object work;
    private long appliedIndex;
    private long since;
    private long pollAt;
    private boolean isStalled;

    /// Whether the event loop polls within [#POLL_NANOS], for reads that have bypassed it.
    private volatile boolean isArmed;

    private long disarmAt = Long.MAX_VALUE;
    private long directPollAt = Long.MIN_VALUE;
    private long silentUntil = Long.MIN_VALUE;

    public ApplyMonitor(MemberId self, Applier<?> applier, MemberLogger log) {
        this.self = self;
        this.applier = applier;
        this.log = log;
    }

    /// Called in every loop iteration, so it is very cheap while the lane makes progress.
    @SuppressWarnings("ReferenceEquality") // Compares work items by identity.
    public void poll(long now) {
        if (now >= directPollAt) {
            directPollAt = now + POLL_NANOS;
            applier.expireDirectReads(now);
        }
        if (now >= disarmAt) {
            isArmed = false;
            disarmAt = Long.MAX_VALUE;
        } else if (disarmAt == Long.MAX_VALUE && isArmed) {
            disarmAt = now + POLL_NANOS;
        }
        var next = applier.isPaused() ? applier : applier.nextWork();
        var applied = applier.progress();
        if (next == null || next != work || applied != appliedIndex) {
            work = next;
            appliedIndex = applied;
            isStalled = false;
            since = now;
            pollAt = now + POLL_NANOS;
        } else if (now >= pollAt) {
            pollAt = now + POLL_NANOS;
            applier.expireReads(now);
            var isRebuilding = applier.isPaused() && !applier.isIntact();
            isStalled = now - since >= WARN_AFTER_NANOS && !isRebuilding;
            warn(now);
        }
    }

    public boolean isStalled() {
        return isStalled;
    }

    /// A read has bypassed the event loop. Returns whether that must be woken to enforce its
    /// timeout.
    public boolean arm() {
        if (isArmed) {
            return false;
        }
        isArmed = true;
        return true;
    }

    /// The time of the next check.
    public long deadline() {
        return work == null && !applier.hasDirectReads() ? disarmAt : Math.min(disarmAt, pollAt);
    }

    private void warn(long now) {
        var thread = applier.thread();
        if (thread == null
                || work instanceof Work.Restore // A restore may take arbitrarily long.
                || !isStalled
                || now < silentUntil) {
            return;
        }
        silentUntil = now + WARN_INTERVAL_NANOS;
        log.warn(
                "member {} has not applied commands or served reads for {} s: its"
                        + " apply thread is in {}. Move slow or blocking work, such as a"
                        + " join() in a callback, to another thread",
                self,
                (now - since) / 1_000_000_000,
                describe(thread.getStackTrace()));
    }

    /// The application's stack frames, plus the JDK method that the topmost one called.
    static String describe(StackTraceElement[] stack) {
        var own = 0;
        while (own < stack.length - 1 && isJdkFrame(stack[own])) {
            own++;
        }
        var callee = Arrays.stream(stack, Math.max(0, own - 1), own);
        var callers = Arrays.stream(stack, own, stack.length).filter(frame -> !isJdkFrame(frame));
        return Stream.concat(callee, callers)
                .limit(FRAMES_MAX)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(", called by "));
    }

    private static boolean isJdkFrame(StackTraceElement frame) {
        var name = frame.getClassName();
        return name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }
}
