package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.thread.FailFastRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.core.Event;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ExecutionException;

/// Checks that a member stops when any of its lanes fails. Otherwise it would look alive, and
/// others would wait for it.
class DeadLaneTest {
    private final Error noMemory = new OutOfMemoryError("no memory for this test");

    private void assertEnded(Node<?> node) {
        assertThat(node.termination())
                .failsWithin(LocalGroup.LONG)
                .withThrowableOfType(ExecutionException.class)
                .withCause(noMemory);
        assertThat(node.failure()).isCompletedWithValue(noMemory);
    }

    @Test
    void stopsWhenTheSnapshotLaneFails(@TempDir Path directory) throws Exception {
        try (var group = new DurableGroup(directory, 1)) {
            var node = group.start(1);
            node.await().recovered(LocalGroup.LONG).join();
            group.propose(1, 10);
            group.machine(1).failSnapshots(noMemory);

            var snapshot = node.trigger().snapshot();

            assertEnded(node);
            assertThatThrownBy(snapshot::join).hasCauseInstanceOf(RaftException.Stopped.class);
        }
    }

    @Test
    void failsTheRequestsThatAFailedEventLoopHadDequeued() {
        var runtime = new ManualRuntime();
        var failing =
                new Observer() {
                    @Override
                    public void onEvent(Event event) {
                        throw noMemory;
                    }
                };
        try (var group = LocalGroup.observed(runtime, failing)) {
            var node = group.node(1);
            node.trigger().elect(false);
            var proposal = node.propose(ByteBuffer.allocate(1));

            runtime.run();

            assertEnded(node);
            assertThat(proposal)
                    .failsWithin(Duration.ZERO)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(RaftException.Stopped.class);
        }
    }

    @Test
    void stopsWhenAnyLaneFails() {
        var runtime = new ManualRuntime();
        var failures = new ArrayList<Throwable>();
        Runnable failing =
                () -> {
                    throw noMemory;
                };
        var failFast = new FailFastRuntime(runtime, failures::add);

        failFast.lane("slow", failing).wake();
        failFast.nonBlockingLane("quick", failing).wake();
        runtime.run();

        assertThat(failures).containsExactly(noMemory, noMemory);
    }
}
