package io.balsa.scenarios;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/// Polls for a condition, with a timeout.
public final class Polling {
    /// Elections take about two seconds; a busy machine takes longer.
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final long INTERVAL_MILLIS = 50;

    private Polling() {}

    /// Calls `poll` until it returns a result.
    ///
    /// @param what describes the condition in the error message
    /// @throws AssertionError on timeout
    public static <T> T until(String what, Callable<Optional<T>> poll) throws Exception {
        return until(what, TIMEOUT, poll);
    }

    private static <T> T until(String what, Duration timeout, Callable<Optional<T>> poll)
            throws Exception {
        var deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            var found = poll.call();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "timed out after %d s waiting for: %s"
                                .formatted(timeout.toSeconds(), what));
            }
            TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
        }
    }

    /// Calls `poll` until it returns true.
    public static void untilTrue(String what, Callable<Boolean> poll) throws Exception {
        untilTrue(what, TIMEOUT, poll);
    }

    /// The same with another timeout.
    public static void untilTrue(String what, Duration timeout, Callable<Boolean> poll)
            throws Exception {
        until(what, timeout, () -> poll.call() ? Optional.of(true) : Optional.empty());
    }
}
