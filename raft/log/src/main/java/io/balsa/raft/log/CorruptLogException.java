package io.balsa.raft.log;

import java.io.IOException;

/// Something that was durable cannot be read back as it was written. The message names the file,
/// the position and what to do.
public final class CorruptLogException extends IOException {
    private static final long serialVersionUID = 1;

    private final String corruption;

    public CorruptLogException(String message) {
        this(message, "");
    }

    /// @param corruption what is damaged, and where
    /// @param remedy what to do, if nobody repairs it
    public CorruptLogException(String corruption, String remedy) {
        super(corruption + remedy);
        this.corruption = corruption;
    }

    /// What is damaged, and where.
    public String corruption() {
        return corruption;
    }
}
