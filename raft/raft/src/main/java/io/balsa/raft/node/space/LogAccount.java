package io.balsa.raft.node.space;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.DiskState;

import java.util.function.Supplier;

/// One member's log on a [SharedDisk]. Its public methods are for that member's event loop.
public final class LogAccount {
    private final SharedDisk disk;
    private final Supplier<RaftState> state;
    private final Runnable wakeLoop;

    // Written on the event loop.
    private long takenBytes;
    private volatile long logBytes;
    private boolean isShortening;
    private boolean isBlocked;

    /// The part of `takenBytes` that the member's published state includes.
    private volatile long appendedBytes;

    /// Whether the disk polls this account, because it has bytes that are not stored.
    private volatile boolean isPolled;

    // On the disk's lane. `markedBytes` are stored once the log is durable and applied up to
    // `markedIndex`.
    private long storedBytes;
    private long markedBytes;
    private long markedIndex;

    LogAccount(SharedDisk disk, Supplier<RaftState> state, Runnable wakeLoop) {
        this.disk = disk;
        this.state = state;
        this.wakeLoop = wakeLoop;
    }

    /// How much payload the members on the disk may take now, together.
    public long room() {
        return disk.room();
    }

    /// Takes room for entries with `bytes` of payload. Returns false if there is none.
    public boolean take(long bytes) {
        if (!disk.take(bytes)) {
            return false;
        }
        takenBytes += bytes;
        return true;
    }

    /// Whether this log should be shortened now. Thread-safe.
    public boolean isLong() {
        return disk.isLong(logBytes);
    }

    /// Call this after the member's state was published.
    ///
    /// @param bytes the size of its log
    /// @param isShortening whether a snapshot for a shorter log is in progress
    public void update(long bytes, boolean isShortening, DiskState writes) {
        if (bytes != logBytes) {
            disk.onLogChanged(bytes - logBytes);
            logBytes = bytes;
        }
        if (isShortening != this.isShortening) {
            this.isShortening = isShortening;
            disk.onShortening(isShortening);
        }
        if (isBlocked != (writes == DiskState.FULL)) {
            isBlocked = !isBlocked;
            disk.onBlocked(isBlocked);
        }
        if (takenBytes != appendedBytes) {
            appendedBytes = takenBytes;
            if (!isPolled) {
                isPolled = true;
                disk.poll(this);
            }
        }
    }

    /// Call this once, after the event loop has stopped.
    public void close() {
        update(0, false, DiskState.WRITABLE);
        disk.remove(this);
    }

    // ---- On the disk's lane ----

    void wakeLoop() {
        wakeLoop.run();
    }

    /// Returns the bytes that have been stored since the last call. The entries of a member that
    /// has stopped take no further space.
    long takeStored() {
        var before = storedBytes;
        var appended = appendedBytes; // Before the state, which then includes them.
        var current = state.get();
        var isStopped = current.apply() == RaftState.ApplyState.STOPPED;
        if (isStopped || isStoredThrough(current.log().last().index(), current)) {
            storedBytes = appended;
        } else if (isStoredThrough(markedIndex, current)) {
            storedBytes = Math.max(storedBytes, markedBytes);
            markedBytes = appended;
            markedIndex = current.log().last().index();
        }
        return storedBytes - before;
    }

    /// An entry that is not committed may never be, so it only has to be durable.
    private static boolean isStoredThrough(long index, RaftState state) {
        var log = state.log();
        return log.durableIndex() >= Math.min(index, log.last().index())
                && log.appliedIndex() >= Math.min(index, log.commitIndex());
    }

    /// Returns whether the disk need not poll this account until it says so again.
    boolean endPollingIfStored() {
        isPolled = false; // Before the check, so that a concurrent update sees it, or is seen.
        if (storedBytes == appendedBytes) {
            return true;
        }
        isPolled = true;
        return false;
    }
}
