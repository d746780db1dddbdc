package io.balsa.scenarios;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/// Waits until something is true, for a limited time.
public final class Polling {
    /// Elections take about two seconds; a busy machine takes longer.
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final long LOOK_MILLIS = 50;

    private Polling() {}

    /// Repeats `look` until it has a result.
    ///
    /// @param what what is awaited, for the error message
    /// @throws AssertionError if there is no result in time
    public static <T> T until(String what, Callable<Optional<T>> look) throws Exception {
        return until(what, PATIENCE, look);
    }

    private static <T> T until(String what, Duration patience, Callable<Optional<T>> look)
            throws Exception {
        var deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            var found = look.call();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "not within %d s: %s".formatted(patience.toSeconds(), what));
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /// Repeats `look` until it is true.
    public static void untilTrue(String what, Callable<Boolean> look) throws Exception {
        untilTrue(what, PATIENCE, look);
    }

    /// The same with another timeout.
    public static void untilTrue(String what, Duration patience, Callable<Boolean> look)
            throws Exception {
        until(what, patience, () -> look.call() ? Optional.of(true) : Optional.empty());
    }
}
