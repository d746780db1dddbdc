package io.balsa.raft.testkit.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Records the operations of clients. Not thread-safe.
///
/// An operation stays open, meaning that it may or may not have taken effect, until it is ended
/// with a result, or discarded because it certainly did not.
public final class History<I, O> {
    private final List<@Nullable RecordedOperation<I, O>> operations = new ArrayList<>();

    /// Records that `client` starts the operation `input` on `key`, and returns the operation's
    /// number.
    public int begin(int client, String key, I input, long nowNanos) {
        operations.add(
                new RecordedOperation<>(
                        client, key, input, nowNanos, RecordedOperation.NEVER, null));
        return operations.size() - 1;
    }

    /// Records the result of an operation.
    public void end(int number, O output, long nowNanos) {
        var begun = open(number);
        var ended =
                new RecordedOperation<>(
                        begun.client(),
                        begun.key(),
                        begun.input(),
                        begun.invokedNanos(),
                        nowNanos,
                        output);
        operations.set(number, ended);
    }

    /// Records that an operation did not happen and never will.
    public void discard(int number) {
        open(number);
        operations.set(number, null);
    }

    /// All operations that happened or may have, in the order in which they began.
    public List<RecordedOperation<I, O>> operations() {
        var happened = new ArrayList<RecordedOperation<I, O>>();
        for (var operation : operations) {
            if (operation != null) {
                happened.add(operation);
            }
        }
        return happened;
    }

    private RecordedOperation<I, O> open(int number) {
        var operation = operations.get(number);
        if (operation == null || !operation.isOpen()) {
            throw new IllegalStateException("operation " + number + " has already ended");
        }
        return operation;
    }
}
