package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Consistency;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Charter;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.ApplyMonitor;
import io.balsa.raft.node.loop.RestoredState;
import io.balsa.raft.node.monitor.LogLines;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Checks applications that block in callbacks: they may stall themselves, and get a warning.
class BlockingCallbacksTest {
    private static final long SECOND = 1_000_000_000;

    private final LogLines lines = new LogLines();

    @Test
    void aCallbackOnAWaitMayBlockOnTheMember() {
        try (var group = LocalGroup.of(1)) {
            var node = group.node(1);
            var response =
                    node.await()
                            .leader(LocalGroup.LONG)
                            .thenApply(_ -> node.propose(UTF_8.encode("x")).join().result());

            assertThat(response).succeedsWithin(LocalGroup.LONG).isEqualTo(1);
        }
    }

    @Test
    void aCallbackOnARejectionMayBlockOnTheMember() {
        try (var group = LocalGroup.of(1)) {
            var node = group.leader();
            var otherTerm = RequestOptions.DEFAULT.inTerm(node.state().term() + 1);
            var response =
                    node.propose(UTF_8.encode("x"), otherTerm)
                            .exceptionallyCompose(_ ->
                                    CompletableFuture.completedFuture(
                                            node.propose(UTF_8.encode("y")).join()));

            assertThat(response).succeedsWithin(LocalGroup.LONG);
        }
    }

    /// It waits for its own thread, and only the timeout releases it.
    @Test
    void blockingTheApplyThreadStallsItNoLongerThanTheRequestTimeout() {
        var limits = NodeLimits.DEFAULT.withRequestTimeout(Duration.ofSeconds(1));
        try (var group = LocalGroup.of(1, limits)) {
            var node = group.leader();
            var lenient = RequestOptions.DEFAULT.withTimeout(LocalGroup.LONG);
            for (var consistency : Consistency.values()) {
                Callable<Boolean> query =
                        () ->
                                fails(node.propose(UTF_8.encode("x")))
                                        && fails(node.read(consistency, () -> 1));

                assertThat(node.read(Consistency.LOCAL, query, lenient))
                        .succeedsWithin(LocalGroup.LONG)
                        .isEqualTo(true);
            }
        }
    }

    @Test
    void aMemberStopsAlthoughACallbackBlocksItsApplyThread() throws Exception {
        try (var group = LocalGroup.of(1)) {
            var node = group.leader();
            var isWaiting = new CountDownLatch(1);
            var _ =
                    node.read(
                            Consistency.LOCAL,
                            () -> {
                                isWaiting.countDown();
                                return fails(node.propose(UTF_8.encode("x")));
                            });
            isWaiting.await();

            node.close();

            assertThat(node.termination()).isCompleted();
        }
    }

    private static boolean fails(CompletableFuture<?> response) {
        return response.handle((_, failure) -> failure != null).join();
    }

    @Test
    void logsOnceWhatBlocksTheApplyThread() throws Exception {
        var mayGoOn = new CompletableFuture<Integer>();
        StateMachine<Integer> machine = (_, _) -> mayGoOn.join();
        var environment = new ManualRuntime().environment(new MemoryLog());
        var setup =
                RaftSetup.of(MemberId.of(1), ManualClockGroup.TIMING, null, environment, machine);
        var applier =
                new Applier<>(
                        setup,
                        new VersionGate(setup, Charter.NONE),
                        RestoredState.of(setup, EntryId.NONE).state(),
                        new SnapshotBuilder(
                                setup.environment().snapshots(), SnapshotPolicy.DEFAULT, _ -> {}),
                        setup.environment().store()::read,
                        Runnable::run,
                        _ -> {});
        var watch = new ApplyMonitor(MemberId.of(1), applier, MemberLogger.of(lines));
        watch.poll(0);
        var command = new Entry(new EntryId(1, 1), Entry.Kind.COMMAND, UTF_8.encode("x"));
        applier.apply(1, List.of(command));
        var lane = Thread.ofVirtual().start(applier::run);
        while (mayGoOn.getNumberOfDependents() == 0) {
            Thread.onSpinWait(); // Until it waits in join().
        }

        for (var time = 0; time <= 30; time++) {
            watch.poll(time * SECOND);
        }
        assertThat(lines.take())
                .singleElement()
                .asString()
                .startsWith("WARN member 1 has not applied commands or served reads for 2 s")
                .contains("CompletableFuture.join", "BlockingCallbacksTest");

        mayGoOn.complete(1);
        lane.join();
        watch.poll(100 * SECOND);
        watch.poll(200 * SECOND);
        assertThat(lines.take()).isEmpty();
    }
}
