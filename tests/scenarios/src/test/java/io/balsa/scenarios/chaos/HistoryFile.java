package io.balsa.scenarios.chaos;

import io.balsa.raft.testkit.history.RecordedOperation;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes a history for the independent checker in `tests/compatibility/porcupine`: one JSON object
/// per operation and line. An operation whose outcome is unknown has no `response`.
final class HistoryFile {
    private HistoryFile() {}

    static void write(Path file, List<RecordedOperation<Action, Result>> operations)
            throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, operations.stream().map(HistoryFile::line).toList());
    }

    private static String line(RecordedOperation<Action, Result> operation) {
        var request =
                "\"client\":%s,\"key\":%s,\"request\":{\"nanos\":%s,%s}"
                        .formatted(
                                operation.client(),
                                quote(operation.key()),
                                operation.invokedNanos(),
                                fields(operation.input()));
        var result = operation.output();
        return result == null
                ? "{%s}".formatted(request)
                : "{%s,\"response\":{\"nanos\":%s,%s}}"
                        .formatted(request, operation.returnedNanos(), fields(result));
    }

    private static String fields(Action action) {
        return switch (action) {
            case Action.Get() -> "\"type\":\"get\"";
            case Action.Put(var value) -> "\"type\":\"put\",\"value\":" + quote(value);
            case Action.Delete() -> "\"type\":\"delete\"";
            case Action.CompareAndSet(var expected, var value) ->
                    "\"type\":\"cas\",\"expected\":%s,\"value\":%s"
                            .formatted(quote(expected), quote(value));
        };
    }

    private static String fields(Result result) {
        return switch (result) {
            case Result.Value(var value) -> "\"value\":" + quote(value);
            case Result.Done() -> "\"changed\":true";
            case Result.Deleted(var existed) -> "\"changed\":" + existed;
            case Result.Compared(var equal) -> "\"changed\":" + equal;
        };
    }

    /// The workload's keys and values consist of letters, digits and hyphens: nothing to escape.
    private static String quote(@Nullable String text) {
        return text == null ? "null" : '"' + text + '"';
    }
}
