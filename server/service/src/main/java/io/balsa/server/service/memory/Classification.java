package io.balsa.server.service.memory;

/// Whose budgets a request uses, and which.
///
/// @param owner equal owners are one principal
/// @param isTrusted false for an unauthenticated client while authentication is enabled. All of
///   those together get a quarter of each budget
public record Classification(Object owner, boolean isTrusted, Reserve reserve) {
    /// The kinds of work that have budgets of their own.
    public enum Reserve {
        /// Ordinary work.
        NONE,

        /// Lease keep-alives.
        RENEWAL
    }
}
