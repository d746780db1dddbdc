package io.balsa.raft.node;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Timing;
import io.balsa.raft.node.space.SharedDisk;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Drives a member that shares nothing. Its own limits bound it, and its group's heartbeats are all
/// that it knows of its peers.
public final class StandaloneDriver implements NodeDriver {
    private final SharedDisk disk;

    /// For a member whose disk is not watched.
    public StandaloneDriver() {
        this(SharedDisk.unlimited());
    }

    /// @param disk started and closed with the member
    public StandaloneDriver(SharedDisk disk) {
        this.disk = disk;
    }

    @Override
    public SharedDisk disk() {
        return disk;
    }

    @Override
    public void close() {
        disk.close();
    }

    @Override
    public Hooks attach(RaftSetup<?> setup, Controls loop) {
        disk.start(setup.environment().runtime());
        return new CoreTimer(setup.timing(), loop.core()::deadline, loop::step);
    }

    /// Notifies the core when its deadline has passed. The core may then conclude that its
    /// followers or its leader are unresponsive.
    ///
    /// A member that was paused, for example on an overloaded machine, first gets a grace period:
    /// messages may be waiting to be read, and peers cannot have responded to heartbeats that were
    /// never sent.
    static final class CoreTimer implements Hooks {
        private final LongSupplier coreDeadline;
        private final Consumer<Event> core;
        private final Pace pace;
        private final long toleranceNanos;
        private final long graceNanos;
        private boolean isInGrace;
        private long graceEnd;

        CoreTimer(Timing timing, LongSupplier coreDeadline, Consumer<Event> core) {
            this.coreDeadline = coreDeadline;
            this.core = core;
            pace = new Pace(0, 0, timing.heartbeatNanos());
            toleranceNanos = timing.heartbeatNanos();
            graceNanos = timing.electionMinNanos() / 2;
        }

        @Override
        public Pace pace() {
            return pace;
        }

        @Override
        public void pollTimers(long now) {
            var deadline = coreDeadline.getAsLong();
            if (now < deadline || (isInGrace && now < graceEnd)) {
                return;
            }
            isInGrace = !isInGrace && now - deadline > toleranceNanos;
            graceEnd = now + graceNanos;
            core.accept(isInGrace ? new Event.HeartbeatRequested() : new Event.TimePassed());
        }

        @Override
        public long deadline(long now) {
            var deadline = coreDeadline.getAsLong();
            isInGrace &= deadline <= now;
            return isInGrace ? graceEnd : deadline;
        }
    }
}
