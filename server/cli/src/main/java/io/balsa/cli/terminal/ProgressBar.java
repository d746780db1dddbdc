package io.balsa.cli.terminal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Shows that a command is waiting, and its progress, if that takes over a second. It writes only
/// to a terminal, and removes its line at the end.
public final class ProgressBar {
    private static final long SILENT_NANOS = SECONDS.toNanos(1);
    private static final long FRAME_MILLIS = 100;
    private static final String START_OF_LINE = "\r\033[K";
    private static final int BAR_CELLS = 24;

    private final PrintWriter err;
    private final boolean isTerminal;
    private final long silentNanos;

    public ProgressBar(PrintWriter err, boolean isTerminal) {
        this(err, isTerminal, SILENT_NANOS);
    }

    /// A progress bar on a command's stderr.
    public static ProgressBar to(PrintWriter err) {
        return new ProgressBar(err, Terminal.isErrorInteractive());
    }

    /// @param silentNanos nothing is shown before this time
    ProgressBar(PrintWriter err, boolean isTerminal, long silentNanos) {
        this.err = err;
        this.isTerminal = isTerminal;
        this.silentNanos = silentNanos;
    }

    /// What the command is doing.
    ///
    /// @param part the finished part, 0 to 1, if known
    public record Step(String text, OptionalDouble part) {
        /// A step of unknown length.
        public static Step of(String text) {
            return new Step(text, OptionalDouble.empty());
        }

        /// A step of which `done` of `all` is finished.
        public static Step of(String text, long done, long all) {
            var part = all <= 0 ? 1 : Math.clamp((double) done / all, 0, 1);
            return new Step(text, OptionalDouble.of(part));
        }
    }

    /// Work that reads or writes files.
    public interface Work<T> {
        T run() throws IOException;
    }

    /// Such work, which reports its progress.
    public interface ReportingWork<T> {
        T run(Progress progress) throws IOException;
    }

    /// Like the other [#during], for work that reports its steps.
    ///
    /// @param subject what it works on, such as a file name
    public <T> T during(Object subject, ReportingWork<T> work) throws IOException {
        var step = new AtomicReference<>(Step.of("opening " + subject));
        Progress progress =
                (text, part) -> step.set(new Step(text + " " + subject, OptionalDouble.of(part)));
        return during(step::get, () -> work.run(progress));
    }

    /// Shows a line until the next one: in place on a terminal, and otherwise below it.
    public void show(String line) {
        err.print(isTerminal ? START_OF_LINE + line : line + System.lineSeparator());
        err.flush();
    }

    /// Removes the line from a terminal.
    public void clear() {
        if (isTerminal) {
            show("");
        }
    }

    /// Does work on another thread, and shows the progress meanwhile. The work itself must print
    /// nothing.
    ///
    /// @param step called repeatedly for the progress
    public <T> T during(Supplier<Step> step, Work<T> work) throws IOException {
        var task = new FutureTask<>(work::run);
        Thread.ofPlatform().daemon().name("work").start(task);
        try {
            return await(task, step);
        } catch (ExecutionException failure) {
            switch (failure.getCause()) {
                case IOException known -> throw known;
                case RuntimeException known -> throw known;
                case Error known -> throw known;
                case null, default -> throw new IllegalStateException(failure);
            }
        }
    }

    /// Waits for a result.
    ///
    /// @param step called repeatedly for the progress
    /// @throws ExecutionException if the future fails
    /// @throws CommandLineFailure if the thread is interrupted
    public <T> T await(Future<T> future, Supplier<Step> step) throws ExecutionException {
        var start = System.nanoTime();
        var isShown = false;
        try {
            while (true) {
                try {
                    return future.get(FRAME_MILLIS, MILLISECONDS);
                } catch (TimeoutException _) {
                    var elapsed = System.nanoTime() - start;
                    if (isTerminal && elapsed >= silentNanos) {
                        isShown = true;
                        show(step.get(), elapsed);
                    }
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw CommandLineFailure.failed("interrupted", interrupted);
        } finally {
            if (isShown) {
                clear();
            }
        }
    }

    private void show(Step step, long elapsedNanos) {
        var bar = step.part().isPresent() ? bar(step.part().getAsDouble()) : "…";
        show("%s %s %d s".formatted(step.text(), bar, elapsedNanos / SECONDS.toNanos(1)));
    }

    private static String bar(double part) {
        var full = (int) (part * BAR_CELLS);
        return String.format(
                Locale.ROOT,
                "[%s%s] %3.0f %%",
                "█".repeat(full),
                "·".repeat(BAR_CELLS - full),
                part * 100);
    }
}
