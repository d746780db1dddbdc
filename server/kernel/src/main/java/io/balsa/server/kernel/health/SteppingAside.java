package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.time.Backoff;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState.ApplyState;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.DiskState;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestDeadlines;
import io.balsa.server.kernel.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends the clients of a member elsewhere while it cannot hide that it is slow, and a quorum of
/// the others is not. Its requests then fail at once ([RequestDeadlines#refuse]), and its client
/// port sheds its connections.
///
/// It steps aside before its memory for unwritten entries is used up, so that the requests in
/// flight still complete. It comes back once it has been well for a while, which doubles each time.
/// The [HealthMonitor] polls it; the rest is thread-safe.
public final class SteppingAside {
    private static final Logger LOG = LoggerFactory.getLogger(SteppingAside.class);

    private static final Duration LAG_MAX = Duration.ofMillis(500);
    private static final long READ_NANOS_MAX = SECONDS.toNanos(1);

    /// The time for the others to report the same trouble.
    private static final long NOTICE_NANOS = MILLISECONDS.toNanos(500);

    private static final Backoff RECOVERY = new Backoff(SECONDS.toNanos(2), SECONDS.toNanos(32));
    private static final long RELAPSE_NANOS = MINUTES.toNanos(5);

    /// A transfer that fails has held up writes.
    private static final long TRANSFER_PAUSE_NANOS = SECONDS.toNanos(5);

    private final ManagedMember<?> node;
    private final ReplicatedStore store;
    private final Upkeep files;
    private final RequestDeadlines deadlines;
    private final long bufferBytesMax;

    private volatile Consumer<Boolean> listener = _ -> {};
    private volatile String trouble = "";
    private volatile boolean isLagging;

    // Confined to the scheduler thread. Time is counted in polls, so a pause does not count.
    private BooleanSupplier isReading = () -> false;
    private long readingNanos;
    private long steadyNanos;
    private long servedNanos;
    private long transferNanos;
    private int relapses;

    /// @param bufferBytesMax how much of the log, and of the revision files, may be unwritten
    public SteppingAside(
            ManagedMember<?> node,
            ReplicatedStore store,
            Upkeep files,
            RequestDeadlines deadlines,
            long bufferBytesMax) {
        this.node = node;
        this.store = store;
        this.files = files;
        this.deadlines = deadlines;
        this.bufferBytesMax = bufferBytesMax;
    }

    /// Tells `listener` whether the member is aside, now and before every change takes effect.
    public synchronized void listen(Consumer<Boolean> listener) {
        this.listener = listener;
        listener.accept(isAside());
    }

    private boolean isAside() {
        return deadlines.refusal() != null;
    }

    /// Why this member cannot keep up, such as `its disk is far behind`; empty if it can.
    String trouble() {
        return trouble;
    }

    /// @param pollNanos the time since the last call
    void poll(Supplier<ClusterView> view, long pollNanos) {
        timeReads(pollNanos);
        var found = store.hasCaughtUp() ? findTrouble(view) : null;
        var isDispensable = (found != null || isAside()) && view.get().isWellWithoutSelf();
        var shouldBeAside = isDispensable && (found != null || view.get().isOvertaken());
        trouble = found != null ? found : isAside() ? trouble : "";
        steadyNanos = shouldBeAside == isAside() ? 0 : steadyNanos + pollNanos;
        servedNanos = isAside() ? 0 : servedNanos + pollNanos;
        relapses = servedNanos > RELAPSE_NANOS ? 0 : relapses;
        if (steadyNanos >= (isAside() && isDispensable ? RECOVERY.nanos(relapses) : NOTICE_NANOS)) {
            steadyNanos = 0;
            set(shouldBeAside);
        }
        transferNanos = Math.max(0, transferNanos - pollNanos);
        if (isAside() && transferNanos == 0 && store.state().isLeader()) {
            transferNanos = TRANSFER_PAUSE_NANOS;
            var _ = new Successors(view.get()).transfer(node.membership());
        }
    }

    private void timeReads(long pollNanos) {
        readingNanos = isReading.getAsBoolean() ? readingNanos + pollNanos : 0;
        if (readingNanos == 0) {
            isReading = files.pendingReads();
        }
    }

    private @Nullable String findTrouble(Supplier<ClusterView> view) {
        var state = store.state();
        var isWritable = state.disk() == DiskState.WRITABLE;
        if (isWritable) {
            isLagging = false;
        } else {
            var _ = store.confirm(LAG_MAX).whenComplete((_, failure) -> onRead(failure));
        }
        if (readingNanos >= READ_NANOS_MAX) {
            return "a read of its disk hangs";
        }
        var unwritten = Math.max(node.unwrittenBytes(), files.unwrittenBytes());
        if ((isLagging || unwritten > bufferBytesMax / 2)
                && (!isWritable || view.get().slowDisk(state.member()) != null)) {
            return "its disk is far behind";
        }
        return state.apply() == ApplyState.STALLED && view.get().isOvertaken()
                ? "it does not apply entries"
                : null;
    }

    private void onRead(@Nullable Throwable failure) {
        isLagging = failure != null && FailureCauses.of(failure) instanceof RaftException.TimedOut;
    }

    private synchronized void set(boolean isAside) {
        listener.accept(isAside);
        deadlines.refuse(isAside ? "this member has stepped aside, because " + trouble : null);
        if (isAside) {
            LOG.warn("stepping aside, because {}: clients must use the other members", trouble);
        } else {
            relapses++;
            LOG.info("serving clients again");
        }
    }
}
