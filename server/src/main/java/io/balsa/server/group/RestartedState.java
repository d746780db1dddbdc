package io.balsa.server.group;

import io.balsa.raft.core.LogTrust;
import io.balsa.raft.node.RaftState;

/// Does this member still lack what was committed before it started?
///
/// It begins with its newest snapshot. Later entries are in its log, but only a leader can say
/// which of them are committed. Until then, much of what clients have read from this member before
/// is gone. A member that has removed damaged data does not even know how much it had.
public final class RestartedState {
    /// The last entry in the log at the start.
    private final long lastIndex;

    private final boolean wasRepairing;
    private volatile boolean isOver;

    /// @param atStart the state of the member when it started
    RestartedState(RaftState atStart) {
        lastIndex = atStart.lastEntry().index();
        wasRepairing = atStart.logTrust() == LogTrust.REPAIRING;
    }

    /// Has the member applied everything that it had?
    boolean isOver(RaftState now) {
        if (!isOver && now.appliedIndex() >= neededIndex(now)) {
            isOver = true;
        }
        return isOver;
    }

    private long neededIndex(RaftState now) {
        if (!wasRepairing) {
            return lastIndex;
        }
        return now.logTrust() == LogTrust.PROVEN ? now.lastEntry().index() : Long.MAX_VALUE;
    }

    /// A linearizable read was served, so everything that was committed is applied.
    void end() {
        isOver = true;
    }
}
