package io.balsa.server.kernel.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.kernel.runtime.ManualScheduler;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

class FairQueueTest {
    private static final long TIMEOUT_NANOS = 1_000;

    private final AtomicLong now = new AtomicLong();
    private final Queue<FairQueue.Permit> running = new ArrayDeque<>();
    private final List<String> served = new ArrayList<>();

    private FairQueue queue(int permitsMax, int ownerUnitsMax, int ownerWaitingMax) {
        return new FairQueue(
                new FairQueue.Limits(permitsMax, ownerUnitsMax, ownerWaitingMax, TIMEOUT_NANOS),
                now::get);
    }

    /// @param who the owner and its connection, as in `a1`
    private CompletableFuture<?> submit(
            FairQueue queue, String who, int units, Cancellation cancellation) {
        return queue.acquire(new Requester(who.charAt(0), who, cancellation), units)
                .thenAccept(permit -> {
                    running.add(permit);
                    served.add(who);
                });
    }

    private List<CompletableFuture<?>> submit(FairQueue queue, String requests) {
        return Arrays.stream(requests.split(" "))
                .<CompletableFuture<?>>map(who -> submit(queue, who, 1, new Cancellation()))
                .toList();
    }

    private void finishAll() {
        while (!running.isEmpty()) {
            running.remove().release();
        }
    }

    @Test
    void ownersAndTheirConnectionsAreServedRoundRobin() {
        var queue = queue(1, 1, 100);
        submit(queue, "a1 a1 a1 a1 a2 b1 b1 c1");

        finishAll();

        assertThat(String.join(" ", served)).isEqualTo("a1 b1 c1 a1 b1 a2 a1 a1");
        assertThat(queue.owners()).isZero();
    }

    @Test
    void anOwnerAtItsLimitDelaysNoOtherOwner() {
        submit(queue(100, 2, 100), "a1 a1 a1 a2 b1");

        assertThat(served).containsExactly("a1", "a1", "b1");
    }

    @Test
    void aRequestOverTheLimitRunsAloneAndIsNotOvertaken() {
        var queue = queue(100, 4, 100);
        submit(queue, "a1");
        var large = submit(queue, "a1", 10, new Cancellation());
        var later = submit(queue, "a1").getFirst();

        running.remove().release();

        assertThat(large).isCompleted();
        assertThat(later).isNotDone();
        finishAll();
        assertThat(later).isCompleted();
    }

    @Test
    void theConnectionThatFillsTheQueueIsRejected() {
        var requests = submit(queue(1, 1, 2), "a1 a1 a1 a2");

        assertThat(requests.get(2)).isCompletedExceptionally();
        finishAll();
        assertThat(served).containsExactly("a1", "a1", "a2");
    }

    @Test
    void dropsRequestsThatWereCancelledOrHaveTimedOut() {
        var queue = queue(1, 1, 100);
        var late = submit(queue, "a1 b1").getLast();
        now.addAndGet(TIMEOUT_NANOS + 1);
        var cancellation = new Cancellation();
        var cancelled = submit(queue, "c1", 1, cancellation);
        cancellation.cancel();
        assertThat(cancelled).as("lets go of its request at once").isDone();
        submit(queue, "d1");

        finishAll();

        assertThat(served).containsExactly("a1", "d1");
        assertThat(List.of(late, cancelled))
                .allSatisfy(request -> assertThat(request).isCompletedExceptionally());
        assertThat(queue.owners()).isZero();
    }

    @Test
    void aPauseHoldsUpOnlyItsOwner() {
        var queue = queue(1, 1, 100);
        submit(queue, "a1 a1 b1");
        var timer = new ManualScheduler();

        running.remove().releaseAfter(1_000, timer);
        finishAll();

        assertThat(served).containsExactly("a1", "b1");
        timer.advance(Duration.ofNanos(1_000));
        assertThat(served).containsExactly("a1", "b1", "a1");
    }

    @Test
    void everyRequestEndsAndEveryBudgetReturnsToZero() {
        for (var seed = 0; seed < 200; seed++) {
            var random = new SplittableRandom(seed);
            var permitsMax = random.nextInt(1, 6);
            var queue = queue(permitsMax, random.nextInt(1, 6), random.nextInt(1, 9));
            var requests = new ArrayList<CompletableFuture<?>>();
            var cancellations = new ArrayList<Cancellation>();
            for (var step = 0; step < 200; step++) {
                now.addAndGet(random.nextLong(TIMEOUT_NANOS / 10));
                if (random.nextInt(3) > 0 || running.isEmpty()) {
                    var who = "" + (char) random.nextInt('a', 'e') + random.nextInt(3);
                    cancellations.add(new Cancellation());
                    requests.add(submit(queue, who, random.nextInt(1, 5), cancellations.getLast()));
                    if (random.nextInt(4) == 0) {
                        cancellations.get(random.nextInt(cancellations.size())).cancel();
                    }
                } else {
                    running.remove().release();
                }
                assertThat(running).hasSizeLessThanOrEqualTo(permitsMax);
            }
            finishAll();
            assertThat(requests).as("seed %d", seed).allMatch(CompletableFuture::isDone);
            assertThat(queue.owners()).as("seed %d", seed).isZero();
        }
    }
}
