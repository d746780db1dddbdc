package io.balsa.raft.node;

/// A 64-bit digest of a state machine's state. Members that have applied the same entries compare
/// their digests. A difference shows that one of them has wrong data.
///
/// @param format identifies how the value is computed. Only digests of the same format are
///   compared. If a new version computes it differently, use another number, so that both versions
///   can run side by side. 0 means that there is no digest
/// @param value equal for equal states on all members, and almost always different for others
public record StateDigest(int format, long value) {
    /// The digest of a state machine without one.
    public static final StateDigest NONE = new StateDigest(0, 0);

    /// Does it differ from `other`, the digest of the same state?
    boolean contradicts(StateDigest other) {
        return format != 0 && format == other.format && value != other.value;
    }
}
