package io.balsa.raft;

/// A [StateMachine] with a digest, which members compare with each other. Without it, they cannot
/// detect a nondeterministic state machine or memory corruption.
public interface Digesting {
    /// A digest of the current state. It is requested about every thousand entries and when the
    /// group is idle, so maintain it incrementally instead of scanning the state.
    StateDigest stateDigest();
}
