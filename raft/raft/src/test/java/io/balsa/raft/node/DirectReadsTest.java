package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/// Reads that may run on an executor of their caller. The test's thread is the reader.
class DirectReadsTest {
    private final long beganNanos = System.nanoTime();
    private final LocalGroup group = LocalGroup.of(1);
    private final Node<Integer> node = group.leader();
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final Executor here = tasks::add;

    @AfterEach
    void end() {
        group.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LINEARIZABLE"})
    void runOnTheReaderWhileNothingIsApplied(Consistency consistency) throws Exception {
        Thread reader;
        do { // The lane has some work of its own.
            var read = submitRead(consistency, Thread::currentThread);
            tasks.remove().run();
            reader = read.get(60, SECONDS);
        } while (!reader.equals(Thread.currentThread()) && isInTime());

        assertThat(reader).isEqualTo(Thread.currentThread());
    }

    @Test
    void areLeftToTheLaneIfThatHasBecomeBusy() throws Exception {
        var read = submitRead(Consistency.LOCAL, Thread::currentThread);
        var lane = new CompletableFuture<Thread>();
        var goOn = new CompletableFuture<Boolean>();
        var _ =
                node.read(
                        Consistency.LOCAL,
                        () -> lane.complete(Thread.currentThread()) && goOn.join());
        lane.get(60, SECONDS);

        tasks.remove().run();

        assertThat(read).isNotDone();
        goOn.complete(true);
        assertThat(read.get(60, SECONDS)).isEqualTo(lane.join());
    }

    @Test
    void haveExclusiveAccessToTheStateMachine() throws Exception {
        var applied = group.applied(1);
        try (var reader = Executors.newSingleThreadExecutor()) {
            for (var i = 0; i < 2_000; i++) {
                var isSteady =
                        node.read(
                                Consistency.LOCAL,
                                () -> {
                                    var before = applied.size();
                                    LockSupport.parkNanos(50_000);
                                    return applied.size() == before;
                                },
                                RequestOptions.DEFAULT,
                                reader);
                node.propose(ByteBuffer.allocate(1)).get(60, SECONDS);
                assertThat(isSteady.get(60, SECONDS)).isTrue();
            }
        }
    }

    @Test
    void failIfTheMemberEndsBeforeTheReaderGetsToThem() throws Exception {
        var read = submitRead(Consistency.LINEARIZABLE, () -> "read");

        node.close();

        assertThatThrownBy(() -> read.get(60, SECONDS))
                .hasCauseInstanceOf(RaftException.Stopped.class);
    }

    @Test
    void expireIfTheReaderHangs() {
        var runtime = new ManualRuntime();
        try (var alone = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            var read =
                    alone.node(1)
                            .read(Consistency.LOCAL, () -> "read", RequestOptions.DEFAULT, here);
            assertThat(tasks).hasSize(1);

            runtime.pass(2 * NodeLimits.DEFAULT.requestTimeoutNanos());

            assertThat(read.exceptionNow()).isInstanceOf(RaftException.TimedOut.class);
        }
    }

    @Test
    void runOnTheLaneIfTheReaderHasShutDown() throws Exception {
        var ended = Executors.newSingleThreadExecutor();
        ended.close();

        var read = node.read(Consistency.LINEARIZABLE, () -> "read", RequestOptions.DEFAULT, ended);

        assertThat(read.get(60, SECONDS)).isEqualTo("read");
    }

    /// A read that waits for the reader.
    private <T> CompletableFuture<T> submitRead(Consistency consistency, Callable<T> query) {
        CompletableFuture<T> read;
        do {
            read = node.read(consistency, query, RequestOptions.DEFAULT, here);
            while (!read.isDone() && tasks.isEmpty()) {
                LockSupport.parkNanos(50_000);
            }
        } while (tasks.isEmpty() && isInTime());
        return read;
    }

    private boolean isInTime() {
        return System.nanoTime() - beganNanos < LocalGroup.LONG.toNanos();
    }
}
