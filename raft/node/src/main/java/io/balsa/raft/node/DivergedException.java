package io.balsa.raft.node;

/// A majority of the group has applied other entries than this member, or has another state. The
/// member has stopped, and its log cannot be opened again. The message says where they differ, and
/// what to do.
public final class DivergedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public DivergedException(String message) {
        super(message);
    }
}
