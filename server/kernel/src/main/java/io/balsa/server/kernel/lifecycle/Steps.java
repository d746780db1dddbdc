package io.balsa.server.kernel.lifecycle;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinResponse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs the steps of a [Supervisor] one at a time, and ends the supervisor if one fails. Each
/// [Attempt] has an instance of its own, so that its late steps are skipped once it is over.
final class Steps {
    static final long SURVEY_NANOS_MAX = SECONDS.toNanos(30);

    interface Step {
        void run() throws Exception;
    }

    private final Platform platform;
    private final Scheduler clock;
    private final CompletableFuture<Exception> end;
    private final Runnable onFailure;
    private final Steps root;
    private volatile boolean isFinished;

    /// The steps between attempts.
    ///
    /// @param end is completed with the failure of a step; no step runs once it is done
    /// @param onFailure runs before that
    Steps(
            Platform platform,
            Scheduler clock,
            CompletableFuture<Exception> end,
            Runnable onFailure) {
        this.platform = platform;
        this.clock = clock;
        this.end = end;
        this.onFailure = onFailure;
        this.root = this;
    }

    /// The steps of an attempt.
    Steps(Steps root) {
        this.platform = root.platform;
        this.clock = root.clock;
        this.end = root.end;
        this.onFailure = root.onFailure;
        this.root = root;
    }

    Scheduler clock() {
        return clock;
    }

    /// Skips all further steps of this attempt.
    void finish() {
        isFinished = true;
    }

    boolean isFinished() {
        return isFinished;
    }

    /// Whether the attempt or the whole supervisor has ended.
    boolean isOver() {
        return isFinished || end.isDone();
    }

    /// Runs a step on this thread, once no other runs.
    void run(Step step) {
        synchronized (root) {
            if (isOver()) {
                return;
            }
            try {
                step.run();
            } catch (Exception failure) {
                onFailure.run();
                end.complete(failure);
            } catch (Error fatal) {
                end.complete(new IllegalStateException(fatal));
                throw fatal;
            }
        }
    }

    /// Waits for the current step, lets no other begin, and runs `last`.
    void cancel(Runnable last) {
        synchronized (root) {
            end.cancel(false);
            last.run();
        }
    }

    /// Runs a step on the scheduler.
    void runSoon(Step step) {
        clock.execute(() -> run(step));
    }

    void runAfter(long nanos, Step step) {
        clock.schedule(() -> run(step), nanos);
    }

    /// Runs a step on the scheduler, once `event` has happened.
    void runWhen(CompletableFuture<?> event, Step step) {
        endIfFails(event.thenRunAsync(() -> run(step), clock));
    }

    /// Sends a request, and passes the responses to `next`, which is not run as a step.
    ///
    /// @param suffices whether a response makes it needless to wait for the others
    void survey(Ask ask, long nanosMax, Predicate<JoinResponse> suffices, Consumer<Survey> next)
            throws Exception {
        endIfFails(Survey.take(platform.network(), ask, clock, nanosMax, suffices, next));
    }

    /// Like [#survey], and waits for all responses.
    void surveyAll(Ask ask, Consumer<Survey> next) throws Exception {
        survey(ask, SURVEY_NANOS_MAX, _ -> false, next);
    }

    /// Nothing else would take the next step, so the member would wait forever.
    private void endIfFails(CompletableFuture<?> steps) {
        var _ =
                steps.exceptionallyAsync(
                        failure -> {
                            root.run(() -> {
                                throw new CompletionException(FailureCauses.of(failure));
                            });
                            return null;
                        },
                        clock);
    }
}
