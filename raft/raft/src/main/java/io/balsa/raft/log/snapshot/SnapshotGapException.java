package io.balsa.raft.log.snapshot;

import java.io.IOException;

/// A delta cannot be applied, because entries between the latest snapshot and the delta are
/// missing.
public final class SnapshotGapException extends IOException {
    private static final long serialVersionUID = 1L;

    public SnapshotGapException(String message) {
        super(message);
    }
}
