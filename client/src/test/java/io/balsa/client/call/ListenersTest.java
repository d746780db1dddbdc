package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

class ListenersTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> lines = new ArrayList<>();
    private final List<Integer> seen = new ArrayList<>();
    private int state;
    private final Listeners<Integer> listeners = new Listeners<>(new Workers(), () -> state);

    private void change(int... states) {
        for (var next : states) {
            state = next;
            listeners.signal();
            runAll(tasks);
        }
    }

    private static void runAll(Queue<Runnable> queue) {
        while (!queue.isEmpty()) {
            queue.remove().run();
        }
    }

    @Test
    void deliversThePresentStateAndThenEachChangeUntilClosed() {
        var subscription = listeners.onChange(seen::add);
        runAll(tasks);
        change(1, 1, 2);
        subscription.close();
        change(3);

        assertThat(seen).containsExactly(0, 1, 2);
    }

    @Test
    void logsAFailureAndGoesOn() {
        listeners.onChange(value -> {
            seen.add(value);
            throw new AssertionError("bug " + value);
        });
        change(1, 2);

        assertThat(seen).containsExactly(1, 2);
        assertThat(lines).hasSize(2).endsWith("a listener failed: java.lang.AssertionError: bug 2");
    }

    @Test
    void aSlowListenerSkipsToTheLatestStateAndDelaysNoOther() {
        var stalled = new ArrayDeque<Runnable>();
        var slow = new ArrayList<Integer>();
        listeners.onChange(slow::add, stalled::add);
        listeners.onChange(seen::add);
        change(1, 2, 3);
        assertThat(stalled).hasSize(1);
        runAll(stalled);

        assertThat(seen).containsExactly(1, 2, 3);
        assertThat(slow).containsExactly(3);
    }

    @Test
    void aChangeDuringACallIsDeliveredAfterIt() {
        listeners.onChange(value -> {
            change(1);
            seen.add(value);
        });
        runAll(tasks);

        assertThat(seen).containsExactly(0, 1);
    }

    @Test
    void aDirectExecutorNeverRunsOnTheSignallingThread() {
        listeners.onChange(seen::add, Runnable::run);
        listeners.signal();

        assertThat(seen).isEmpty();
    }

    @Test
    void triesAnExecutorAgainAfterItHasRejectedACall() {
        listeners.onChange(
                seen::add,
                task -> {
                    if (state == 1) {
                        throw new RejectedExecutionException("full");
                    }
                    task.run();
                });
        change(1, 2);

        assertThat(seen).containsExactly(2);
        assertThat(lines).singleElement().asString().endsWith("full");
    }

    private final class Workers implements ClientRuntime {
        @Override
        public void start(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void log(Level level, String line, @Nullable Throwable failure) {
            lines.add(line);
        }

        @Override
        public long nanoTime() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void control(Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void controlAfter(long nanos, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void startAfter(long nanos, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RandomGenerator random() {
            throw new UnsupportedOperationException();
        }
    }
}
