package io.balsa.cli.simulate;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.terminal.Terminal;
import io.balsa.raft.testkit.simulation.SeedRunner;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Shows how many seeds have passed: in place on a terminal, otherwise on a new line each time.
final class ProgressLine {
    private static final String START_OF_LINE = "\r\033[K";
    private static final long IN_PLACE_MILLIS = 500;
    private static final long NEW_LINE_MILLIS = 10_000;

    private final PrintWriter out;
    private final SeedRunner runner;
    private final boolean isInPlace = Terminal.isErrorInteractive();
    private final long startNanos = System.nanoTime();

    ProgressLine(PrintWriter out, SeedRunner runner) {
        this.out = out;
        this.runner = runner;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    void showUntil(CompletableFuture<?> end) throws InterruptedException {
        var ended = new CountDownLatch(1);
        var _ = end.whenComplete((_, _) -> ended.countDown());
        while (!ended.await(isInPlace ? IN_PLACE_MILLIS : NEW_LINE_MILLIS, MILLISECONDS)) {
            var line = Summary.progress(runner.passed(), runner.coverage(), elapsed());
            out.print(isInPlace ? START_OF_LINE + line : line + System.lineSeparator());
            out.flush();
        }
        out.print(isInPlace ? START_OF_LINE : "");
        out.flush();
        var _ = end.join();
    }
}
