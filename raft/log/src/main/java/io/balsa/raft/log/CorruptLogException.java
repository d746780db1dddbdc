package io.balsa.raft.log;

import java.io.IOException;

/// Durable data cannot be read back as it was written. The message names the file, the offset and
/// the remedy.
public final class CorruptLogException extends IOException {
    private static final long serialVersionUID = 1;

    private final String corruption;

    public CorruptLogException(String message) {
        this(message, "");
    }

    /// @param corruption what is corrupt, and where
    /// @param remedy what to do if it is not repaired automatically
    public CorruptLogException(String corruption, String remedy) {
        super(corruption + remedy);
        this.corruption = corruption;
    }

    /// What is corrupt, and where.
    public String corruption() {
        return corruption;
    }
}
