package io.balsa.raft.node.read;

import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.LeadershipListener;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The listeners to a member's state, on a lane of their own. They always get the latest state, one
/// at a time, so a slow listener delays only other listeners. The lane is created with the first
/// listener.
public final class StateListeners {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeRuntime runtime;
    private final Supplier<RaftState> latest;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /// How many listeners want per-entry updates, which are expensive on a busy member.
    private final AtomicInteger detailed = new AtomicInteger();

    private @Nullable Lane lane;
    private boolean isClosed;

    private interface Listener {
        void onState(RaftState state);

        /// Whether it wants per-entry updates.
        default boolean isDetailed() {
            return false;
        }

        /// There will be no more states.
        default void end() {}
    }

    StateListeners(NodeRuntime runtime, Supplier<RaftState> latest) {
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
            }
        }
    }

    /// A listener for changes of the group: leader, term, membership, followers.
    public Subscription addForGroup(Consumer<RaftState> listener) {
        return subscribe(listener::accept);
    }

    public Subscription add(Consumer<RaftState> listener) {
        return subscribe(
                new Listener() {
                    private @Nullable RaftState seen;

                    @Override
                    public boolean isDetailed() {
                        return true;
                    }

                    @Override
                    public void onState(RaftState state) {
                        if (seen == null || !state.equalsIgnoringTime(seen)) {
                            seen = state;
                            listener.accept(state);
                        }
                    }
                });
    }

    /// A listener for changes of the group's leader, as far as this member knows it.
    public Subscription addForLeader(Consumer<RaftState> listener) {
        return subscribe(
                new Listener() {
                    private long term;
                    private @Nullable MemberId leader;

                    @Override
                    public void onState(RaftState state) {
                        var isChanged =
                                !Objects.equals(leader, state.leader())
                                        || (leader != null && term != state.term());
                        term = state.term();
                        leader = state.leader();
                        if (isChanged) {
                            listener.accept(state);
                        }
                    }
                });
    }

    public Subscription add(LeadershipListener listener) {
        return subscribe(
                new Listener() {
                    private long term;

                    @Override
                    public void onState(RaftState state) {
                        var leads = state.role() instanceof Role.Leader;
                        if (term != 0 && (!leads || state.term() != term)) {
                            end();
                        }
                        if (leads && term == 0) {
                            term = state.term();
                            listener.onBegin(term);
                        }
                    }

                    @Override
                    public void end() {
                        if (term != 0) {
                            var ended = term;
                            term = 0;
                            listener.onEnd(ended);
                        }
                    }
                });
    }

    private Subscription subscribe(Listener listener) {
        listeners.add(listener);
        detailed.addAndGet(listener.isDetailed() ? 1 : 0);
        wake(true);
        return () -> {
            if (listeners.remove(listener)) {
                detailed.addAndGet(listener.isDetailed() ? -1 : 0);
            }
        };
    }

    private synchronized @Nullable Lane lane() {
        if (lane == null && !isClosed) {
            lane = runtime.lane("watch", this::run);
        }
        return lane;
    }

    private synchronized @Nullable Lane endOfLane() {
        isClosed = true;
        return lane;
    }

    private void run() {
        for (var listener : listeners) {
            notifySafely(() -> listener.onState(latest.get()));
        }
    }

    private static void notifySafely(Runnable notification) {
        try {
            notification.run();
        } catch (RuntimeException e) {
            LOG.error("a state listener failed; it stays subscribed", e);
        }
    }

    /// Stops the lane after the call in progress.
    public void close() {
        var last = endOfLane();
        if (last != null) {
            last.close();
        }
        listeners.forEach(listener -> notifySafely(listener::end));
        listeners.clear();
    }
}
