package io.balsa.raft.testkit.history;

/// How an object answers if operations happen one after the other. Must be a pure function, because
/// the checker tries many orders.
///
/// @param <S> a state; immutable, with `equals` and `hashCode`
/// @param <I> an operation
/// @param <O> an answer, with `equals`
public interface SequentialModel<S, I, O> {
    /// The state before the first operation.
    S initial();

    /// The result of an operation on `state`. Every operation must be possible in every state.
    Step<S, O> step(S state, I input);

    /// Does an operation with this answer never change the state? This only shortens the search:
    /// when in doubt, return false.
    default boolean isRead(I input, O output) {
        return false;
    }

    /// The state after an operation, and its answer.
    record Step<S, O>(S state, O output) {}
}
