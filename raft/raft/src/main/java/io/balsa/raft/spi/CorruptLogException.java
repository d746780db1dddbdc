package io.balsa.raft.spi;

import java.io.IOException;

/// Durable data cannot be read back as it was written. The message names the file, the offset and
/// the remedy.
public final class CorruptLogException extends IOException {
    private static final long serialVersionUID = 1;

    private final String corruption;
    private final boolean isUnusable;

    public CorruptLogException(String message) {
        this(message, "");
    }

    /// @param corruption what is corrupt, and where
    /// @param remedy what to do if it is not repaired automatically
    public CorruptLogException(String corruption, String remedy) {
        this(corruption, remedy, false);
    }

    private CorruptLogException(String corruption, String remedy, boolean isUnusable) {
        super(corruption + remedy);
        this.corruption = corruption;
        this.isUnusable = isUnusable;
    }

    /// The log was [marked as unusable][LogStore#markUnusable].
    public static CorruptLogException unusable(String message) {
        return new CorruptLogException(message, "", true);
    }

    /// Whether the log was marked as unusable, so that it must not be repaired either.
    public boolean isUnusable() {
        return isUnusable;
    }

    /// What is corrupt, and where.
    public String corruption() {
        return corruption;
    }
}
