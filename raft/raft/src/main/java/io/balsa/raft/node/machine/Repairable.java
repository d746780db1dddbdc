package io.balsa.raft.node.machine;

/// A state machine that restores a snapshot despite damaged files, and repairs them from other
/// members afterwards. A new member is not promoted before that, because the voters that it
/// replaces may have the only copy.
public interface Repairable {
    /// Whether any of its files is damaged. Called on the member's event loop, so it must be
    /// thread-safe, and must not block.
    boolean needsRepair();
}
