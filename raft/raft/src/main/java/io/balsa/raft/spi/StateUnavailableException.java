package io.balsa.raft.spi;

/// Thrown by a state machine's `apply` if it cannot read a part of its own state that the command
/// needs, and has changed nothing. The member applies the command again after a pause, so that
/// local damage never changes a result. Meanwhile it replicates, takes snapshots and serves local
/// reads.
public final class StateUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StateUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
