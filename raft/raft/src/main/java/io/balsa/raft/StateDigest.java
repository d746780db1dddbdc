package io.balsa.raft;

/// A 64-bit digest of a state machine's state. Members that have applied the same entries compare
/// their digests; a mismatch means that one of them has diverged.
///
/// @param format identifies the algorithm. Only digests of the same format are compared, so a new
///   version that changes the algorithm must use a new number to run alongside the old one. 0 means
///   that there is no digest
/// @param value equal for equal states on all members, and almost always different otherwise
public record StateDigest(int format, long value) {
    /// The digest of a state machine that does not compute one.
    public static final StateDigest NONE = new StateDigest(0, 0);

    /// Whether it conflicts with `other`, a digest taken at the same index.
    public boolean contradicts(StateDigest other) {
        return format != 0 && format == other.format && value != other.value;
    }
}
