package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Timing;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Notifies the core when its deadline has passed. The core may then conclude that its followers or
/// its leader are unresponsive.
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
