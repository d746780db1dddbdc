package io.balsa.server.service.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts the results of the named checks behind a member's health probes. Thread-safe.
public final class CheckResults {
    private final Map<List<String>, Result> results = new LinkedHashMap<>();

    /// The runs of one check for one probe.
    ///
    /// @param probe `livez` or `readyz`
    /// @param isPassing the result of the latest run
    public record Result(
            String probe, String check, long passes, long failures, boolean isPassing) {
        private Result then(Result next) {
            return new Result(
                    probe, check, passes + next.passes, failures + next.failures, next.isPassing);
        }
    }

    public synchronized void record(String probe, String check, boolean passed) {
        var run = new Result(probe, check, passed ? 1 : 0, passed ? 0 : 1, passed);
        results.merge(List.of(probe, check), run, Result::then);
    }

    /// The checks that have run.
    public synchronized List<Result> all() {
        return List.copyOf(results.values());
    }
}
