package io.balsa.base.check;

/// Invariant checks. They are always enabled: a member that violates an invariant stops rather than
/// continue with wrong data.
public final class Check {
    private Check() {}

    /// Throws a [BrokenInvariant] unless `condition` is true.
    ///
    /// @param rule the rule, as a sentence
    public static void check(boolean condition, String rule) {
        if (!condition) {
            throw new BrokenInvariant(rule);
        }
    }

    /// An invariant was violated. This is a bug in Balsa, not a fault of the environment.
    public static final class BrokenInvariant extends IllegalStateException {
        private static final long serialVersionUID = 1;

        BrokenInvariant(String rule) {
            super("broken invariant: " + rule);
        }
    }
}
