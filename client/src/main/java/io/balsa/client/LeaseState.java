package io.balsa.client;

/// What the holder of a [KeptLease] knows about it, by its own clock.
public enum LeaseState {
    /// The lease is valid and was renewed in time.
    HELD,
    /// The lease is still valid, but has not been renewed for two thirds of its TTL. It will soon
    /// be lost unless a renewal succeeds: do not start work that cannot finish before then.
    IN_DOUBT,
    /// The lease has expired, or may at any moment. Its keys are then deleted, and other clients
    /// may acquire what it guarded. This state is final.
    LOST
}
