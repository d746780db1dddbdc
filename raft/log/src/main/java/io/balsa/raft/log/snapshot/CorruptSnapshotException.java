package io.balsa.raft.log.snapshot;

import java.io.IOException;

/// A snapshot is damaged, or a received one is not the one that its sender named. The message says
/// which, and what to do.
public final class CorruptSnapshotException extends IOException {
    private static final long serialVersionUID = 1;

    private final String corruption;

    public CorruptSnapshotException(String message) {
        this(message, "");
    }

    /// @param corruption what is damaged, and where
    /// @param remedy what to do, if nobody repairs it
    public CorruptSnapshotException(String corruption, String remedy) {
        super(corruption + remedy);
        this.corruption = corruption;
    }

    /// What is damaged, and where.
    public String corruption() {
        return corruption;
    }
}
