package io.balsa.simulator.world;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.Coverage;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;
import io.balsa.server.kernel.request.FailureCauses;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The virtual time of one simulation, and the record of what happened in it.
///
/// Everything in a world runs on one logical thread, in an order that depends only on the seed.
public final class World implements AutoCloseable {
    /// Far more than any run needs. Beyond it, tasks keep scheduling each other without time
    /// passing.
    private static final int EVENTS_PER_SECOND_MAX = 5_000_000;

    private final SimulatedTime time = new SimulatedTime();
    private final Coverage coverage = new Coverage();
    private final Coroutines coroutines = new Coroutines(this::fail);
    private final Trace story;
    private long second;
    private int eventsInSecond;
    private final List<Runnable> eventObservers = new ArrayList<>();
    private @Nullable Violation violation;

    /// @param isNarrated whether to keep the [#story] as text
    public World(boolean isNarrated) {
        this.story = isNarrated ? Trace.textOf(time) : Trace.digestOf(time);
    }

    public SimulatedTime time() {
        return time;
    }

    /// Nanoseconds since the simulation began. No member or client sees this clock.
    public long now() {
        return time.now();
    }

    /// How often each situation has occurred.
    public Coverage coverage() {
        return coverage;
    }

    /// Counts a situation.
    public void count(String situation) {
        coverage.count(situation);
    }

    /// Adds a line to the story. It is only formatted if the world is narrated.
    public void narrate(Supplier<String> line) {
        if (violation == null) {
            story.note(0, line);
        }
    }

    /// What happened up to the first violation.
    public Trace story() {
        return story;
    }

    /// Reports a violation of a property. Unlike an exception, no future can swallow it.
    public void fail(Class<?> property, String message) {
        fail(new Violation(property, message));
    }

    /// Reports a violation, or an exception that no code should have thrown. The first one counts.
    public void fail(Throwable failure) {
        if (violation != null) {
            return;
        }
        if (failure instanceof Violation found) {
            violation = found;
        } else {
            violation = new Violation("NoExceptions", failure.toString());
            violation.initCause(failure);
        }
    }

    /// Calls `listener` when the future completes, and reports whatever the listener throws.
    public <T> void whenDone(
            CompletableFuture<T> future,
            BiConsumer<? super @Nullable T, @Nullable Throwable> listener) {
        var _ =
                future.whenComplete((result, failure) -> {
                    try {
                        listener.accept(result, failure == null ? null : FailureCauses.of(failure));
                    } catch (RuntimeException | Error thrown) {
                        fail(thrown);
                    }
                });
    }

    /// Runs `observer` after every event from now on. It must change nothing.
    public void afterEachEvent(Runnable observer) {
        eventObservers.add(observer);
    }

    /// Advances time.
    ///
    /// @throws Violation as soon as one was reported
    public void runFor(long nanos) {
        var _ = runUntil(() -> false, nanos);
    }

    /// Advances time until `condition` holds, which is evaluated after every event.
    ///
    /// @return false if it did not hold within the timeout
    /// @throws Violation as soon as one was reported
    public boolean runUntil(BooleanSupplier condition, long timeoutNanos) {
        var deadline = time.now() + timeoutNanos;
        while (violation == null) {
            if (condition.getAsBoolean()) {
                return true;
            }
            if (!time.runNext(deadline)) {
                time.runUntil(deadline);
                return condition.getAsBoolean();
            }
            countEvent();
            eventObservers.forEach(Runnable::run);
        }
        throw violation;
    }

    private void countEvent() {
        var now = NANOSECONDS.toSeconds(time.now());
        eventsInSecond = now == second ? eventsInSecond + 1 : 1;
        second = now;
        if (eventsInSecond > EVENTS_PER_SECOND_MAX) {
            fail(new Violation("NoLivelock", "tasks keep running, but time hardly passes"));
        }
    }

    /// The first violation; null if there was none.
    public @Nullable Violation violation() {
        return violation;
    }

    Coroutines coroutines() {
        return coroutines;
    }

    /// Ends the tasks that are still blocked.
    @Override
    public void close() {
        coroutines.close();
    }
}
