package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Timing;

import org.jspecify.annotations.Nullable;

/// Notifies the core when its deadline has passed. The core may then conclude that its followers or
/// its leader are unresponsive.
///
/// A member that was paused, for example on an overloaded machine, first gets a grace period:
/// messages may be waiting to be read, and peers cannot have responded to heartbeats that were
/// never sent. Runs on the event loop only.
final class CoreTimer {
    private final long toleranceNanos;
    private final long listeningNanos;
    private boolean isListening;
    private long listensUntil;

    CoreTimer(Timing timing) {
        toleranceNanos = timing.heartbeatNanos();
        listeningNanos = timing.electionMinNanos() / 2;
    }

    /// The event for the core at time `now`, after all messages were processed; null for none.
    @Nullable Event poll(long deadline, long now) {
        if (now < deadline || (isListening && now < listensUntil)) {
            return null;
        }
        if (!isListening && now - deadline > toleranceNanos) {
            isListening = true;
            listensUntil = now + listeningNanos;
            return new Event.HeartbeatRequested();
        }
        isListening = false;
        return new Event.TimePassed();
    }

    /// The time of the next check, given the core's deadline. Call this at the end of each
    /// iteration.
    long deadline(long deadline, long now) {
        isListening &= deadline <= now;
        return isListening ? listensUntil : deadline;
    }
}
