package io.balsa.raft.testkit.history;

import io.balsa.raft.testkit.history.Register.Action;

import org.jspecify.annotations.Nullable;

import java.util.random.RandomGenerator;

/// Chooses random operations on a register.
public final class RegisterActionGenerator {
    private RegisterActionGenerator() {}

    /// A random operation.
    ///
    /// @param value a unique value, so that a result shows which write it saw
    /// @param seen the last value that the client saw; a compare-and-set expects it, so that some
    ///   succeed
    public static Action draw(RandomGenerator random, String value, @Nullable String seen) {
        return switch (random.nextInt(10)) {
            case 0 -> new Action.Delete();
            case 1, 2 -> new Action.CompareAndSet(seen, value);
            case 3, 4, 5 -> new Action.Put(value);
            default -> new Action.Get();
        };
    }
}
