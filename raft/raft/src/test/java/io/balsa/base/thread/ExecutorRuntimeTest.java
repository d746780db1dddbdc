package io.balsa.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.Lane;
import io.balsa.raft.Consistency;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.member.Node;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

class ExecutorRuntimeTest {
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
    private final ExecutorRuntime runtime = new ExecutorRuntime(threads);

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void runsAGroupOnOneThreadThroughTheLossOfItsLeader() throws Exception {
        try (var thread = Executors.newSingleThreadScheduledExecutor();
                var group = LocalGroup.of(3, new ExecutorRuntime(thread))) {
            var leader = group.leader();
            var follower = group.follower();
            assertThat(follower.propose(ByteBuffer.allocate(1)).get(60, SECONDS).result())
                    .isEqualTo(1);

            var term = leader.state().term();
            leader.close();
            follower.await()
                    .until(
                            "a new leader",
                            state -> state.term() > term && state.leader() != null,
                            LocalGroup.LONG)
                    .join();

            assertThat(follower.read(Consistency.LOCAL, () -> "read").get(60, SECONDS))
                    .isEqualTo("read");
        }
    }

    @Test
    void readsThatFollowEachOtherLeaveTheThreadToOthers() throws Exception {
        try (var thread = Executors.newSingleThreadScheduledExecutor();
                var group = LocalGroup.of(1, new ExecutorRuntime(thread))) {
            var node = group.leader();
            var proposed = new CompletableFuture<Boolean>();
            readUntil(node, proposed);

            try {
                assertThat(node.propose(ByteBuffer.allocate(1)).get(60, SECONDS).result())
                        .isEqualTo(1);
            } finally {
                proposed.complete(true);
            }
        }
    }

    /// Each read schedules the next.
    private static void readUntil(Node<?> node, CompletableFuture<?> end) {
        if (!end.isDone()) {
            var _ =
                    node.read(
                            Consistency.LOCAL,
                            () -> {
                                readUntil(node, end);
                                return true;
                            });
        }
    }

    @Test
    void runsOnceMoreForAllRequestsDuringARun() throws Exception {
        var begun = new Semaphore(0);
        var goOn = new Semaphore(0);
        var lane =
                runtime.lane(
                        "test",
                        () -> {
                            begun.release();
                            goOn.acquireUninterruptibly();
                        });
        lane.wake();
        begun.acquire();

        lane.wake();
        lane.wake();
        goOn.release(10);

        assertThat(begun.tryAcquire(60, SECONDS)).isTrue();
        threads.close();
        assertThat(goOn.availablePermits()).isEqualTo(8);
    }

    @Test
    void anEarlierTimeReplacesALaterOne() throws Exception {
        var lane = new AtomicReference<Lane>();
        var runs = new AtomicInteger();
        var third = new CompletableFuture<Boolean>();
        lane.set(
                runtime.lane(
                        "test",
                        () -> {
                            var self = requireNonNull(lane.get());
                            switch (runs.incrementAndGet()) {
                                case 1 -> {
                                    self.wakeAt(runtime.now() + SECONDS.toNanos(3_600));
                                    self.wake();
                                }
                                case 2 -> self.wakeAt(runtime.now() + 1_000_000);
                                default -> third.complete(true);
                            }
                        }));

        requireNonNull(lane.get()).wake();

        assertThat(third.get(60, SECONDS)).isTrue();
    }

    @Test
    void closingWaitsForTheRunAndAllowsNoOther() throws Exception {
        var begun = new Semaphore(0);
        var goOn = new CompletableFuture<Boolean>();
        var lane =
                runtime.lane(
                        "test",
                        () -> {
                            begun.release();
                            goOn.join();
                        });
        lane.wake();
        begun.acquire();
        lane.wake();

        assertThat(lane.closeWithin(1_000_000)).isFalse();
        goOn.complete(true);
        lane.close();

        threads.close();
        assertThat(begun.availablePermits()).isZero();
    }
}
