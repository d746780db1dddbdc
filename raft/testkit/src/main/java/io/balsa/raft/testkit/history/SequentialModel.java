package io.balsa.raft.testkit.history;

/// The sequential specification of an object. Must be a pure function, because the checker tries
/// many orders.
///
/// @param <S> a state; immutable, with `equals` and `hashCode`
/// @param <I> an operation
/// @param <O> a result, with `equals`
public interface SequentialModel<S, I, O> {
    /// The state before the first operation.
    S initial();

    /// The result of an operation on `state`. Every operation must be possible in every state.
    Step<S, O> step(S state, I input);

    /// Whether an operation with this result never changes the state. This only prunes the search:
    /// when in doubt, return false.
    default boolean isRead(I input, O output) {
        return false;
    }

    /// The state after an operation, and its result.
    record Step<S, O>(S state, O output) {}
}
