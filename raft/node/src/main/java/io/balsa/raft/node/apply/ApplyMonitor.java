package io.balsa.raft.node.apply;

import io.balsa.raft.core.MemberId;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects a blocked apply lane: a command, read or callback is slow, or waits for this member.
/// Logs the lane's stack and fails expired reads. Runs on the event loop only.
public final class ApplyMonitor {
    /// How long one work item may take before a warning is logged.
    static final long PATIENCE_NANOS = 2_000_000_000L;

    /// The minimum interval between warnings.
    private static final long SILENCE_NANOS = 60_000_000_000L;

    /// The maximum interval between checks.
    private static final long LOOK_NANOS = 1_000_000_000L;

    private static final int FRAMES_MAX = 4;
    private static final Logger LOG = LoggerFactory.getLogger("io.balsa.raft");

    private final MemberId self;
    private final Applier<?> applier;
    private final Logger log;
    private @Nullable Object work;
    private long appliedIndex;
    private long since;
    private long lookAt;
    private long directLookAt = Long.MIN_VALUE;
    private long silentUntil = Long.MIN_VALUE;

    public ApplyMonitor(MemberId self, Applier<?> applier) {
        this(self, applier, LOG);
    }

    public ApplyMonitor(MemberId self, Applier<?> applier, Logger log) {
        this.self = self;
        this.applier = applier;
        this.log = log;
    }

    /// Called in every loop iteration, so it is very cheap while the lane makes progress.
    @SuppressWarnings("ReferenceEquality") // Compares work items by identity.
    public void look(long now) {
        if (now >= directLookAt) {
            directLookAt = now + LOOK_NANOS;
            applier.expireDirectReads(now);
        }
        var next = applier.nextWork();
        var applied = applier.appliedIndex();
        if (next == null || next != work || applied != appliedIndex) {
            work = next;
            appliedIndex = applied;
            since = now;
            lookAt = now + LOOK_NANOS;
        } else if (now >= lookAt) {
            lookAt = now + LOOK_NANOS;
            applier.expireReads(now);
            tell(now);
        }
    }

    /// The time of the next check.
    public long deadline() {
        return lookAt;
    }

    private void tell(long now) {
        var thread = applier.thread();
        if (thread == null
                || work instanceof Applier.Work.Restore // A restore may take arbitrarily long.
                || now - since < PATIENCE_NANOS
                || now < silentUntil) {
            return;
        }
        silentUntil = now + SILENCE_NANOS;
        log.warn(
                "member {} has not applied commands or served reads for {} s: its"
                        + " apply thread is in {}. Move slow or blocking work, such as a"
                        + " join() in a callback, to another thread",
                self,
                (now - since) / 1_000_000_000,
                place(thread.getStackTrace()));
    }

    /// The application's stack frames, plus the JDK method that the topmost one called.
    static String place(StackTraceElement[] stack) {
        var own = 0;
        while (own < stack.length - 1 && isOfTheJdk(stack[own])) {
            own++;
        }
        var callee = Arrays.stream(stack, Math.max(0, own - 1), own);
        var callers = Arrays.stream(stack, own, stack.length).filter(frame -> !isOfTheJdk(frame));
        return Stream.concat(callee, callers)
                .limit(FRAMES_MAX)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(", called by "));
    }

    private static boolean isOfTheJdk(StackTraceElement frame) {
        var name = frame.getClassName();
        return name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }
}
