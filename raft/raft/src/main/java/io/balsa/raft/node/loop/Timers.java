package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.monitor.NodeMetrics;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// When the core's time passes. The event loop calls these methods in this order in each iteration.
///
/// What silence means depends on what the host knows. One with many groups pings the other hosts,
/// so its groups can be silent ([Quiescence]). For one with a single group, that group's heartbeats
/// are the pings ([CoreTimer]).
interface Timers {
    static Timers of(
            RaftSetup<?> setup,
            Linger linger,
            Raft raft,
            PeerTransport.Link link,
            BooleanSupplier isIdle) {
        return setup.environment().hosting().liveness().isLive(setup.member())
                ? new Quiescence(setup, linger, raft, link, isIdle)
                : new CoreTimer(setup.timing(), raft::deadline);
    }

    /// Called once, after the core has started.
    default void start(Consumer<Event> core, NodeMetrics metrics) {}

    /// Reacts to hosts that have failed or returned.
    default void pollLiveness(long now, Consumer<Event> core) {}

    /// What the core must process for `event`; null for nothing.
    default @Nullable Event filter(Event event, long now) {
        return event;
    }

    /// Whether a membership change has to wait for a later iteration.
    default boolean defersChange(long now) {
        return false;
    }

    default void receive(
            MemberId from, PeerMessage.Activity message, long now, Consumer<Event> core) {}

    /// Passes what is due at time `now` to the core, after all messages were processed.
    void pollTimers(long now, Consumer<Event> core);

    /// Returns whether the member has become quiescent in this iteration.
    default boolean endIteration(long now) {
        return false;
    }

    default boolean isQuiescent() {
        return false;
    }

    /// The time of the next check.
    long deadline(long now);

    /// Only call this after the event loop has stopped.
    default void close() {}
}
