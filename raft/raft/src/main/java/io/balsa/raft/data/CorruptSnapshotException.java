package io.balsa.raft.data;

import java.io.IOException;

/// A snapshot is corrupt, or a received one does not match the id that its sender gave. The message
/// says which, and what to do.
public final class CorruptSnapshotException extends IOException {
    private static final long serialVersionUID = 1;

    private final String corruption;

    public CorruptSnapshotException(String message) {
        this(message, "");
    }

    /// @param corruption what is corrupt, and where
    /// @param remedy what to do if it is not repaired automatically
    public CorruptSnapshotException(String corruption, String remedy) {
        super(corruption + remedy);
        this.corruption = corruption;
    }

    /// What is corrupt, and where.
    public String corruption() {
        return corruption;
    }
}
