package io.balsa.client.simulation;

import io.balsa.raft.testkit.checker.Violation;

import java.util.function.Consumer;

/// A resource outside the cluster that a lock protects. It accepts the highest fencing token so far
/// and higher ones.
///
/// Accepted writes are also checked: no write of an earlier holder may follow one of a later
/// holder.
final class GuardedResource {
    private final boolean checksTokens;
    private final Consumer<Violation> onViolation;
    private long highest;
    private long last;

    /// @param checksTokens false plants a bug that many applications have
    GuardedResource(boolean checksTokens, Consumer<Violation> onViolation) {
        this.checksTokens = checksTokens;
        this.onViolation = onViolation;
    }

    /// Accepts a write, or rejects it and returns false.
    boolean write(long fencingToken) {
        if (checksTokens && fencingToken < highest) {
            return false;
        }
        highest = Math.max(highest, fencingToken);
        if (fencingToken < last) {
            onViolation.accept(
                    new Violation(
                            "OneHolderWrites",
                            "a write of the holder %d was accepted after one of the holder %d"
                                    .formatted(fencingToken, last)));
        }
        last = fencingToken;
        return true;
    }
}
