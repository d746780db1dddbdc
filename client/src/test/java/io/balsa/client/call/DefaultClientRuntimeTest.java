package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.DAYS;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

@Timeout(60)
class DefaultClientRuntimeTest {
    private final DefaultClientRuntime runtime = new DefaultClientRuntime();
    private final CompletableFuture<Void> testEnd = new CompletableFuture<>();

    @AfterEach
    void close() {
        testEnd.complete(null);
        runtime.close();
    }

    private static Thread threadOf(Executor executor) throws Exception {
        return CompletableFuture.supplyAsync(Thread::currentThread, executor).get();
    }

    private List<Thread> threads() throws Exception {
        return List.of(
                threadOf(runtime::control),
                threadOf(runtime::start),
                threadOf(task -> runtime.controlAfter(1, task)),
                threadOf(task -> runtime.startAfter(1, task)));
    }

    @Test
    void runsEverythingOnPlatformThreadsOfItsOwn() throws Exception {
        assertThat(threads())
                .noneMatch(Thread::isVirtual)
                .allMatch(thread -> thread.getName().startsWith("balsa-client-"));
    }

    @Test
    void noTaskWaitsForBlockedWorkers() throws Exception {
        for (var i = 0; i < 100; i++) {
            runtime.startAfter(0, testEnd::join);
        }

        assertThat(threads()).hasSize(4);
    }

    @Test
    void closingFiresTheTimersAndEndsTheThreads() throws Exception {
        var threads = threads();
        var fired = new CompletableFuture<Thread>();
        runtime.controlAfter(DAYS.toNanos(1), () -> fired.complete(Thread.currentThread()));

        runtime.close();

        assertThat(fired.get().join(Duration.ofMinutes(1))).isTrue();
        for (var thread : threads) {
            assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(threads()).as("the threads of later tasks").doesNotContainAnyElementsOf(threads);
    }
}
