package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

class FlushSchedulerTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private final FlushScheduler flushScheduler = new FlushScheduler(tasks::add);

    @Test
    void letsWhatAFlushHasWrittenGoBeforeTheNextFlush() {
        flushScheduler.add(flush("one"));
        flushScheduler.add(flush("two"));
        flushScheduler.add(flush("three"));

        runAll();

        assertThat(done)
                .containsExactly("one", "sent one", "two", "sent two", "three", "sent three");
    }

    @Test
    void runsAFlushAddedDuringAnother() {
        flushScheduler.add(() -> {
            done.add("one");
            flushScheduler.add(flush("two"));
        });

        runAll();

        assertThat(done).containsExactly("one", "two", "sent two");
    }

    @Test
    void servesTheNextAfterOneThatFailed() {
        flushScheduler.add(() -> {
            throw new IllegalStateException("fails");
        });
        flushScheduler.add(flush("two"));

        assertThatThrownBy(this::runAll).hasMessage("fails");
        runAll();

        assertThat(done).containsExactly("two", "sent two");
    }

    @Test
    void schedulesOneTaskAtATime() {
        flushScheduler.add(flush("one"));
        flushScheduler.add(flush("two"));

        assertThat(tasks).hasSize(1);
    }

    @Test
    void leavesAloneALoopThatHasEnded() {
        var ended =
                new FlushScheduler(_ -> {
                    throw new RejectedExecutionException();
                });

        ended.add(flush("one"));
        ended.add(flush("two"));

        assertThat(done).isEmpty();
    }

    /// Writes, and lets another task flush, as gRPC does.
    private Runnable flush(String name) {
        return () -> {
            done.add(name);
            tasks.add(() -> done.add("sent " + name));
        };
    }

    private void runAll() {
        for (var task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
