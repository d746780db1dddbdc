package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.monitor.NodeMetrics;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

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

    /// Notifies the core when its deadline has passed. The core may then conclude that its
    /// followers or its leader are unresponsive.
    ///
    /// A member that was paused, for example on an overloaded machine, first gets a grace period:
    /// messages may be waiting to be read, and peers cannot have responded to heartbeats that were
    /// never sent. Runs on the event loop only.
    final class CoreTimer implements Timers {
        private final LongSupplier coreDeadline;
        private final long toleranceNanos;
        private final long listeningNanos;
        private boolean isListening;
        private long listensUntil;

        CoreTimer(Timing timing, LongSupplier coreDeadline) {
            this.coreDeadline = coreDeadline;
            toleranceNanos = timing.heartbeatNanos();
            listeningNanos = timing.electionMinNanos() / 2;
        }

        @Override
        public void pollTimers(long now, Consumer<Event> core) {
            var deadline = coreDeadline.getAsLong();
            if (now < deadline || (isListening && now < listensUntil)) {
                return;
            }
            isListening = !isListening && now - deadline > toleranceNanos;
            listensUntil = now + listeningNanos;
            core.accept(isListening ? new Event.HeartbeatRequested() : new Event.TimePassed());
        }

        @Override
        public long deadline(long now) {
            var deadline = coreDeadline.getAsLong();
            isListening &= deadline <= now;
            return isListening ? listensUntil : deadline;
        }
    }
}
