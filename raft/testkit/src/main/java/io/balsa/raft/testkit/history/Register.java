package io.balsa.raft.testkit.history;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// One key of a key-value store, as clients see it.
public final class Register
        implements SequentialModel<Register.Content, Register.Action, Register.Answer> {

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

    /// The answers of a register.
    public sealed interface Answer {
        /// The answer to [Action.Get].
        record Value(@Nullable String value) implements Answer {}

        /// The answer to [Action.Put].
        record Done() implements Answer {}

        /// The answer to [Action.Delete]: did the key exist?
        record Deleted(boolean existed) implements Answer {}

        /// The answer to [Action.CompareAndSet]: did the register contain the expected value?
        record Compared(boolean equal) implements Answer {}
    }

    @Override
    public Content initial() {
        return new Content(null);
    }

    @Override
    public Step<Content, Answer> step(Content before, Action action) {
        return switch (action) {
            case Action.Get() -> new Step<>(before, new Answer.Value(before.value));
            case Action.Put(var value) -> new Step<>(new Content(value), new Answer.Done());
            case Action.Delete() ->
                    new Step<>(new Content(null), new Answer.Deleted(before.value != null));
            case Action.CompareAndSet(var expected, var value) -> {
                var equal = Objects.equals(before.value, expected);
                var after = equal ? new Content(value) : before;
                yield new Step<>(after, new Answer.Compared(equal));
            }
        };
    }

    @Override
    public boolean isRead(Action action, Answer answer) {
        return switch (answer) {
            case Answer.Value _ -> true;
            case Answer.Done _ -> false;
            case Answer.Deleted(var existed) -> !existed;
            case Answer.Compared(var equal) -> !equal;
        };
    }
}
