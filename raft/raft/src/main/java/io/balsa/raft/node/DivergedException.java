package io.balsa.raft.node;

/// This member's applied entries or state differ from those of a majority of the group. The member
/// has stopped, and its log cannot be reopened. The message describes the difference and the
/// remedy.
public final class DivergedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public DivergedException(String message) {
        super(message);
    }
}
