package io.balsa.raft.spi;

import java.io.IOException;

/// The disk has no space for a new file. Stored data is unchanged, and the same call can be retried
/// once there is space.
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    public DiskFullException(String message) {
        super(message);
    }
}
