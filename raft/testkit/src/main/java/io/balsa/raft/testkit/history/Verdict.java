package io.balsa.raft.testkit.history;

import java.util.List;

/// The result of a [LinearizabilityChecker].
public sealed interface Verdict {
    /// Some order explains all results.
    record Linearizable() implements Verdict {}

    /// No order of the operations on `key` explains all results.
    ///
    /// @param explained how many completed operations the best order explains
    /// @param operations all operations on the key
    record NotLinearizable(
            String key, int explained, List<? extends RecordedOperation<?, ?>> operations)
            implements Verdict {
        @Override
        public String toString() {
            var text = new StringBuilder();
            text.append("no order of the operations on ").append(key);
            text.append(" explains all results; the best one explains ").append(explained);
            operations.forEach(operation -> text.append("\n  ").append(operation));
            return text.toString();
        }
    }

    /// The search was abandoned after `steps` steps.
    record Undecided(String key, long steps) implements Verdict {}
}
