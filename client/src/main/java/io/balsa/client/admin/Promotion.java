package io.balsa.client.admin;

/// When a new learner becomes a voter.
public enum Promotion {
    /// When [AsyncAdmin#promote] is called.
    MANUAL,
    /// As soon as it has caught up.
    AUTOMATIC
}
