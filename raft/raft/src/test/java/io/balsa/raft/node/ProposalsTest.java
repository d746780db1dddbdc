package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftNode.LocalRead;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.core.Limits;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class ProposalsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualRuntime runtime = new ManualRuntime();

    @Test
    void appliesABatchOfCommandsConsecutivelyAndInOrder() {
        try (var group = LocalGroup.of(3)) {
            for (var node : List.of(group.leader(), group.follower())) {
                var responses = node.proposeAll(commands("a", "b", "c"));

                var applied = responses.stream().map(CompletableFuture::join).toList();
                var first = applied.getFirst();
                assertThat(applied)
                        .extracting(response -> response.id().index() - first.id().index())
                        .containsExactly(0L, 1L, 2L);
                assertThat(applied)
                        .extracting(response -> response.result() - first.result())
                        .containsExactly(0, 1, 2);
            }
        }
    }

    @Test
    void keepsTheOrderOfCallsOfEveryKind() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.run();
            var node = group.node(1);

            var _ = node.propose(command("1"));
            var _ = node.proposeAll(commands("2", "3"));
            assertThat(node.submit(command("4"))).isTrue();
            var _ = node.propose(command("5"), RequestOptions.DEFAULT.inTerm(node.state().term()));
            var _ = node.propose(command("6"));
            runtime.run();

            assertThat(group.applied(1)).containsExactly("1", "2", "3", "4", "5", "6");
        }
    }

    @Test
    void acceptsAnEmptyBatch() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            assertThat(group.node(1).proposeAll(List.of())).isEmpty();
        }
    }

    @Test
    void rejectsCommandsOfOneCallTogetherWhenTheyDoNotFitIntoAMessage() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.run();
            var many = Stream.generate(() -> command("x")).limit(4_097).toList();
            var large = Stream.generate(() -> ByteBuffer.allocate(1 << 19)).limit(3).toList();

            var responses = new ArrayList<>(group.node(1).proposeAll(many));
            assertThat(responses)
                    .allMatch(response -> rejection(response).contains("messageEntriesMax"));
            responses = new ArrayList<>(group.node(1).proposeAll(large));
            assertThat(responses)
                    .allMatch(response -> rejection(response).contains("messageBytesMax"));
            runtime.run();
            assertThat(group.applied(1)).isEmpty();
        }
    }

    @Test
    void acceptsACommandMeantForThisTerm() {
        try (var group = LocalGroup.of(3)) {
            for (var node : List.of(group.leader(), group.follower())) {
                var inTerm = RequestOptions.DEFAULT.inTerm(node.state().term());
                assertThat(node.propose(command("x"), inTerm)).succeedsWithin(LocalGroup.LONG);
            }
        }
    }

    @Test
    void rejectsACommandMeantForAnotherTerm() {
        try (var group = LocalGroup.of(3)) {
            for (var node : List.of(group.leader(), group.follower())) {
                for (var difference : List.of(-1, 1)) {
                    var other = RequestOptions.DEFAULT.inTerm(node.state().term() + difference);
                    assertThat(node.propose(command("x"), other))
                            .failsWithin(LocalGroup.LONG)
                            .withThrowableThat()
                            .withCauseInstanceOf(RaftException.TermMismatch.class);
                }
            }
            var leader = group.leader();
            assertThat(leader.read(Consistency.LINEARIZABLE, () -> group.applied(1).size()).join())
                    .isZero();
        }
    }

    @Test
    void appliesFireAndForgetCommands() {
        try (var group = LocalGroup.of(3)) {
            var follower = group.follower();
            assertThat(follower.submit(command("a"))).isTrue();
            var last = follower.propose(command("b")).join();

            assertThat(last.result()).isEqualTo(2);
        }
    }

    @Test
    void submitReportsARejectionImmediately() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            assertThat(node.submit(ByteBuffer.allocate(3 << 20))).isFalse();
            node.close();
            assertThat(node.submit(command("x"))).isFalse();
        }
    }

    @Test
    void reportsAnUnknownOutcomeOnTimeout() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            group.network().cut(leader.state().member());

            var response = leader.propose(command("x"), RequestOptions.DEFAULT.withTimeout(SECOND));

            assertThat(response)
                    .failsWithin(LocalGroup.LONG)
                    .withThrowableThat()
                    .withCauseInstanceOf(RaftException.OutcomeUnknown.class);
        }
    }

    /// A leader that has lost contact to its group steps down, and its commands may still be
    /// committed.
    @Test
    void completesCommandsAndReadsWithinTheTimeoutWithoutAQuorum() {
        var limits = NodeLimits.DEFAULT.withRequestTimeout(SECOND);
        try (var group = LocalGroup.of(3, limits)) {
            var leader = group.leader();
            for (var id = 1; id <= 3; id++) {
                if (group.node(id) != leader) {
                    group.node(id).close();
                }
            }
            var command = leader.propose(command("x"));
            var read = leader.read(Consistency.LINEARIZABLE, () -> 1);

            assertThat(command)
                    .failsWithin(LocalGroup.LONG)
                    .withThrowableThat()
                    .withCauseInstanceOf(RaftException.OutcomeUnknown.class);
            assertThat(read).failsWithin(LocalGroup.LONG);
        }
    }

    @Test
    void theDefaultTimeoutIsTenSeconds() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.run();
            runtime.hold("disk");
            var response = group.node(1).propose(command("x"));
            runtime.run();

            runtime.pass(9_999_999_999L);
            assertThat(response).isNotDone();
            runtime.pass(1);
            assertThat(response.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        }
    }

    @Test
    void failsReadsAfterTheConfiguredTimeout() {
        var limits = NodeLimits.DEFAULT.withRequestTimeout(SECOND);
        try (var group = LocalGroup.alone(runtime, limits)) {
            runtime.run();
            var node = group.node(1);
            runtime.hold("apply");
            var _ = node.propose(command("x"));
            runtime.run();
            var local = node.read(Consistency.LOCAL, () -> 1);
            var linearizable = node.read(Consistency.LINEARIZABLE, () -> 1);
            var lenient = RequestOptions.DEFAULT.withTimeout(SECOND.plus(SECOND));
            var later = node.read(Consistency.LOCAL, () -> 1, lenient);

            runtime.pass(SECOND.toNanos() - 1);
            assertThat(List.of(local, linearizable)).noneMatch(CompletableFuture::isDone);
            runtime.pass(1);

            assertThat(local.exceptionNow()).isInstanceOf(RaftException.TimedOut.class);
            assertThat(linearizable.exceptionNow()).isInstanceOf(RaftException.TimedOut.class);
            runtime.release();
            runtime.run();
            assertThat(later).isCompletedWithValue(1);
        }
    }

    @Test
    void namesTheExceededInboxLimit() {
        var limits =
                new NodeLimits(1_000, 3, 1_000, 10, 1_000, 2, 1_000, 1_000_000, Long.MAX_VALUE);
        try (var group = LocalGroup.alone(runtime, limits)) {
            var node = group.node(1);
            runtime.run();

            var tooLarge = node.propose(ByteBuffer.allocate(1_001));
            assertThat(rejection(tooLarge)).contains("commandBytesMax");
            var large = node.propose(ByteBuffer.allocate(900));
            var second = node.propose(ByteBuffer.allocate(101));
            assertThat(rejection(second)).contains("inboxRequestBytesMax = 1000");
            var fitting = node.proposeAll(commands("a", "b"));
            assertThat(rejection(node.propose(command("c")))).contains("inboxRequestsMax = 3");
            runtime.run();
            assertThat(large).isCompleted();
            assertThat(fitting).allMatch(CompletableFuture::isDone);
            assertThat(node.propose(command("c"))).isNotDone();
        }
    }

    @Test
    void boundsPendingReads() {
        var limits =
                new NodeLimits(1_000, 30, 1_000, 10, 1_000, 2, 1_000, 1_000_000, Long.MAX_VALUE);
        try (var group = LocalGroup.alone(runtime, limits)) {
            var node = group.node(1);
            var reads =
                    IntStream.range(0, 3)
                            .mapToObj(_ -> node.read(Consistency.LOCAL, () -> 1))
                            .toList();
            assertThat(rejection(reads.getLast())).contains("readsMax = 2");
            runtime.run();
            assertThat(node.read(Consistency.LOCAL, () -> 1)).isNotDone();
        }
    }

    @Test
    void rejectsProposalsWhileTooMuchIsUnapplied() {
        var limits = new NodeLimits(1_000, 30, 10_000, 10, 1_000, 2, 1_000, 300, Long.MAX_VALUE);
        try (var group = LocalGroup.alone(runtime, limits)) {
            var node = group.node(1);
            runtime.run();
            runtime.hold("apply");
            var _ = node.propose(ByteBuffer.allocate(100));
            var _ = node.propose(ByteBuffer.allocate(100));
            runtime.run();

            var rejected = node.propose(command("x"));
            runtime.pass(1_000_000); // It waits briefly for the batch in flight.
            assertThat(rejection(rejected)).contains("unappliedBytesMax = 300");
            runtime.release();
            runtime.run();
            var taken = node.propose(command("x"));
            runtime.run();
            assertThat(taken).isCompleted();
        }
    }

    @Test
    void boundsUncommittedBytes() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            runtime.run();
            runtime.hold("disk");
            var command = ByteBuffer.allocate(2 << 20);
            var responses = new ArrayList<CompletableFuture<Applied<Integer>>>();
            for (var bytes = 0L; bytes <= Limits.DEFAULT.uncommittedBytesMax(); bytes += 2 << 20) {
                responses.add(node.propose(command));
                runtime.run();
            }

            assertThat(rejection(responses.removeLast())).contains("uncommittedBytesMax = ");
            assertThat(responses).noneMatch(CompletableFuture::isDone);
            runtime.release();
            runtime.run();
            assertThat(responses).allMatch(CompletableFuture::isDone);
        }
    }

    @Test
    void servesReadsOfEveryKindOnEveryMember() {
        try (var group = LocalGroup.of(3)) {
            for (var node : List.of(group.leader(), group.follower())) {
                for (var consistency : Consistency.values()) {
                    assertThat(node.read(consistency, () -> 1)).succeedsWithin(LocalGroup.LONG);
                }
            }
        }
    }

    @Test
    void reportsHowFarAfterALocalReadMayBe() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            runtime.run();
            runtime.hold("apply");
            var _ = node.propose(command("x"));
            runtime.run();
            var read = node.readLocal(() -> group.applied(1).size());
            runtime.release();
            runtime.run();

            assertThat(read.join()).isEqualTo(new LocalRead<>(1, 3, 3, 0));
        }
    }

    private static ByteBuffer command(String text) {
        return UTF_8.encode(text);
    }

    private static List<ByteBuffer> commands(String... texts) {
        return Stream.of(texts).map(ProposalsTest::command).toList();
    }

    private static String rejection(CompletableFuture<?> response) {
        return String.valueOf(response.exceptionNow().getMessage());
    }
}
