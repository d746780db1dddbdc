package io.balsa.raft.testkit.history;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// One key of a key-value store, as clients see it.
public final class Register
        implements SequentialModel<Register.Content, Register.Action, Register.Result> {

    /// The content of a register; null if the key does not exist.
    public record Content(@Nullable String value) {}

    /// The operations on a register.
    public sealed interface Action {
        /// Reads the value.
        record Get() implements Action {}

        /// Sets the value.
        record Put(String value) implements Action {}

        /// Deletes the value.
        record Delete() implements Action {}

        /// Sets `value` if the register contains `expected`; null means that the key must not
        /// exist.
        record CompareAndSet(@Nullable String expected, String value) implements Action {}
    }

    /// The results of operations on a register.
    public sealed interface Result {
        /// The result of [Action.Get].
        record Value(@Nullable String value) implements Result {}

        /// The result of [Action.Put].
        record Done() implements Result {}

        /// The result of [Action.Delete]: whether the key existed.
        record Deleted(boolean existed) implements Result {}

        /// The result of [Action.CompareAndSet]: whether the register contained the expected value.
        record Compared(boolean equal) implements Result {}
    }

    @Override
    public Content initial() {
        return new Content(null);
    }

    @Override
    public Step<Content, Result> step(Content before, Action action) {
        return switch (action) {
            case Action.Get() -> new Step<>(before, new Result.Value(before.value));
            case Action.Put(var value) -> new Step<>(new Content(value), new Result.Done());
            case Action.Delete() ->
                    new Step<>(new Content(null), new Result.Deleted(before.value != null));
            case Action.CompareAndSet(var expected, var value) -> {
                var equal = Objects.equals(before.value, expected);
                var after = equal ? new Content(value) : before;
                yield new Step<>(after, new Result.Compared(equal));
            }
        };
    }

    @Override
    public boolean isRead(Action action, Result result) {
        return switch (result) {
            case Result.Value unused -> true;
            case Result.Done unused -> false;
            case Result.Deleted(var existed) -> !existed;
            case Result.Compared(var equal) -> !equal;
        };
    }
}
