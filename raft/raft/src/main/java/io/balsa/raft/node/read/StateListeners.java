package io.balsa.raft.node.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The listeners to a member's state, on a lane of their own.
///
/// They always get the latest state, one at a time, so a slow listener delays only other listeners
/// of the same member. The lane is created with the first listener.
public final class StateListeners {
    private static final Logger LOG = LoggerFactory.getLogger(StateListeners.class);

    private final LaneRuntime runtime;
    private final Supplier<RaftState> latest;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /// How many listeners want per-entry updates, which are expensive on a busy member.
    private final AtomicInteger detailed = new AtomicInteger();

    /// The requests that no round of calls has served yet. The first one makes the calls.
    private final AtomicInteger rounds = new AtomicInteger();

    private @Nullable Lane lane;
    private boolean isClosed;

    private static final class Listener {
        final Consumer<RaftState> code;
        final boolean isDetailed;
        @Nullable RaftState seen;
        volatile boolean isRemoved;

        Listener(Consumer<RaftState> code, boolean isDetailed) {
            this.code = code;
            this.isDetailed = isDetailed;
        }

        void offer(RaftState state) {
            var isSame =
                    seen != null
                            && (isDetailed
                                    ? StatePublisher.isSame(seen, state)
                                    : StatePublisher.isOfSameGroup(seen, state));
            if (!isSame && !isRemoved) {
                seen = state;
                try {
                    Callbacks.run("a listener", () -> code.accept(state));
                } catch (Callbacks.Failure failure) {
                    LOG.error("a state listener failed; it stays subscribed", failure.thrown());
                }
            }
        }
    }

    StateListeners(LaneRuntime runtime, Supplier<RaftState> latest) {
        this.runtime = runtime;
        this.latest = latest;
    }

    /// Whether any listener wants per-entry updates.
    boolean areDetailed() {
        return detailed.get() > 0;
    }

    /// The state may have changed. Can be called on any thread.
    ///
    /// @param isOfGroup whether more than log positions has changed
    void wake(boolean isOfGroup) {
        if (isOfGroup ? !listeners.isEmpty() : areDetailed()) {
            var woken = lane();
            if (woken != null) {
                woken.wake();
            } else {
                runtime.execute(this::run);
            }
        }
    }

    /// Adds a listener.
    ///
    /// @param isDetailed whether it also wants every change of the log's positions
    public Subscription add(Consumer<RaftState> code, boolean isDetailed) {
        var listener = new Listener(code, isDetailed);
        listeners.add(listener);
        detailed.addAndGet(isDetailed ? 1 : 0);
        wake(true);
        return () -> {
            listener.isRemoved = true;
            if (listeners.remove(listener)) {
                detailed.addAndGet(isDetailed ? -1 : 0);
            }
        };
    }

    /// Null after the close.
    private synchronized @Nullable Lane lane() {
        if (lane == null && !isClosed) {
            lane = runtime.lane("watch", this::run);
        }
        return lane;
    }

    private void run() {
        for (var served = rounds.getAndIncrement() == 0 ? 1 : 0;
                served > 0;
                served = rounds.addAndGet(-served)) {
            listeners.forEach(listener -> listener.offer(latest.get()));
        }
    }

    /// Stops the lane, and passes the last state to the listeners. Completes when they have it, or
    /// when it is left to a call in progress.
    public CompletableFuture<?> close() {
        Lane last;
        synchronized (this) {
            isClosed = true;
            last = lane;
            lane = null;
        }
        if (last == null) {
            return completedFuture(null);
        }
        last.closeWithin(0);
        return Callbacks.runAside(runtime::execute, this::run);
    }
}
