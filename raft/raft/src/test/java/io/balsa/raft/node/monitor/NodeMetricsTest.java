package io.balsa.raft.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.Histogram;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;

class NodeMetricsTest {
    private static final long MILLISECOND = 1_000_000;

    /// Applied entries are counted in the next iteration of the event loop.
    private static final long ONE_ITERATION = 1_000 * MILLISECOND;

    private final ManualRuntime runtime = new ManualRuntime();

    @Test
    void timesEntriesFromStageToStage() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            node.switches().stages(true);
            runtime.run();
            runtime.hold("disk");
            var responses = node.proposeAll(List.of(command("a"), command("b"), command("c")));
            runtime.pass(3 * MILLISECOND);
            runtime.hold("apply");
            runtime.pass(2 * MILLISECOND);
            runtime.release();
            runtime.pass(0);

            assertThat(responses).allMatch(response -> response.isDone());
            assertStage(node, EntryStage.APPENDED, 3 * MILLISECOND);
            assertStage(node, EntryStage.COMMITTED, 3 * MILLISECOND);
            runtime.pass(ONE_ITERATION);
            assertStage(node, EntryStage.APPLIED, 5 * MILLISECOND);
        }
    }

    @Test
    void timesProposalsFromTheFirstCallerOfTheirBatchToTheLog() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            node.switches().stages(true);
            runtime.run();
            runtime.hold("loop");
            var first = node.propose(command("a"));
            runtime.pass(3 * MILLISECOND);
            var others = node.proposeAll(List.of(command("b"), command("c")));
            runtime.pass(MILLISECOND);
            runtime.release();
            runtime.run();

            assertThat(first).isCompleted();
            assertThat(others).allMatch(response -> response.isDone());
            assertStage(node, EntryStage.PROPOSED, 4 * MILLISECOND);
            runtime.pass(ONE_ITERATION);
            assertStage(node, EntryStage.APPLIED, 0);
        }
    }

    @Test
    void countsThatProposalsGatherAsTimeBeforeTheLog() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            node.switches().stages(true);
            runtime.run();
            runtime.hold("disk");
            var _ = node.propose(command("a"));
            runtime.run();
            var _ = node.propose(command("b"));
            runtime.pass(MILLISECOND);

            var proposed = requireNonNull(node.stages().get(EntryStage.PROPOSED));
            assertThat(proposed.count()).isEqualTo(2);
            assertThat(proposed.totalNanos()).isEqualTo(MILLISECOND);
        }
    }

    @Test
    void rejectsTimedProposalsLikeOthersWhenTheMemberStops() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            node.switches().stages(true);
            runtime.run();
            var response = node.propose(command("a"));
            node.close();

            assertThat(response.exceptionNow()).isInstanceOf(RaftException.Stopped.class);
        }
    }

    private static void assertStage(Node<?> node, EntryStage stage, long nanos) {
        var histogram = requireNonNull(node.stages().get(stage));
        assertThat(histogram.count()).isEqualTo(3);
        assertThat(histogram.maxNanos()).isEqualTo(nanos);
        assertThat(histogram.totalNanos()).isEqualTo(3 * nanos);
    }

    @Test
    void measuresNothingUnlessEnabled() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.run();
            var response = group.node(1).propose(command("a"));
            runtime.run();

            assertThat(response).isCompleted();
            assertThat(group.node(1).stages().values())
                    .allMatch(histogram -> histogram.count() == 0);
        }
    }

    @Test
    void countsWhatALoneMemberDoes() {
        var limits = NodeLimits.DEFAULT.withCommandBytesMax(10);
        try (var group = LocalGroup.alone(runtime, limits)) {
            var node = group.node(1);
            runtime.run();
            var responses =
                    List.of(
                            node.propose(command("a")),
                            node.propose(ByteBuffer.allocate(11)),
                            node.read(Consistency.LOCAL, () -> 1),
                            node.read(Consistency.LINEARIZABLE, () -> 1));
            runtime.run();

            assertThat(responses).allMatch(response -> response.isDone());
            var counters = node.counters();
            assertThat(counters.of(RaftCounter.ELECTIONS_STARTED)).isEqualTo(1);
            assertThat(counters.of(RaftCounter.ELECTIONS_WON)).isEqualTo(1);
            assertThat(counters.of(RaftCounter.ELECTIONS_LOST)).isZero();
            assertThat(counters.of(RaftCounter.ENTRIES_APPENDED)).isEqualTo(3);
            assertThat(counters.of(RaftCounter.ENTRIES_APPLIED)).isEqualTo(1);
            assertThat(counters.of(RaftCounter.READS_LOCAL)).isEqualTo(1);
            assertThat(counters.of(RaftCounter.READS_LINEARIZABLE)).isEqualTo(1);
            assertThat(counters.rejections())
                    .containsEntry("requestSize", 1L)
                    .containsEntry("disk", 0L);
            assertThat(node.diskWrites().count()).isEqualTo(counters.diskWrites());
        }
    }

    @Test
    void countsVotesAndMessages() {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var term = leader.state().term();
            assertThat(leader.counters().of(RaftCounter.ELECTIONS_WON)).isPositive();
            assertThat(leader.counters().of(RaftCounter.MESSAGES_SENT)).isPositive();
            assertThat(leader.counters().of(RaftCounter.MESSAGES_RECEIVED)).isPositive();
            var granted = 0L;
            for (var id = 1; id <= 3; id++) {
                granted += group.node(id).counters().of(RaftCounter.VOTES_GRANTED);
            }
            assertThat(granted).isPositive().isLessThanOrEqualTo(2 * term);
        }
    }

    @Test
    void countsALostElection() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT, 3)) {
            var node = group.node(1);
            runtime.run();
            node.trigger().elect(false);
            runtime.run();
            assertThat(node.counters().of(RaftCounter.ELECTIONS_LOST)).isZero();
            node.trigger().elect(false);
            runtime.run();

            assertThat(node.counters().of(RaftCounter.ELECTIONS_STARTED)).isEqualTo(2);
            assertThat(node.counters().of(RaftCounter.ELECTIONS_LOST)).isEqualTo(1);
            assertThat(node.counters().of(RaftCounter.ELECTIONS_WON)).isZero();
        }
    }

    @Test
    void keepsValuesToOnePartInSixteen() {
        var recorder = new Histogram.Recorder();
        for (var nanos = 1L; nanos <= 1_000_000; nanos += 7) {
            recorder.record(nanos, 1);
        }
        var histogram = recorder.histogram();
        for (var percentile : new double[] {1, 10, 50, 90, 99, 99.9}) {
            var exact = 10_000 * percentile;
            assertThat((double) histogram.nanosAtPercentile(percentile))
                    .isBetween(exact * 0.999, exact * 1.07);
        }
        assertThat(histogram.nanosAtPercentile(100)).isEqualTo(histogram.maxNanos());
        recorder.record(Long.MAX_VALUE / 2, 1);
        assertThat(recorder.histogram().nanosAtPercentile(100)).isPositive();
        assertThat(new Histogram.Recorder().histogram().nanosAtPercentile(50)).isZero();
    }

    @Test
    void showsItsHistogramAsCountsThatNeverFall() {
        var recorder = new Histogram.Recorder();
        recorder.record(15, 2);
        recorder.record(1_000, 3);
        recorder.record(Long.MAX_VALUE / 2, 1);
        var histogram = recorder.histogram();

        var buckets = histogram.buckets();
        assertThat(buckets)
                .isSortedAccordingTo(Comparator.comparingLong(Histogram.Bucket::atMostNanos))
                .isSortedAccordingTo(Comparator.comparingLong(Histogram.Bucket::count));
        assertThat(buckets.getLast()).isEqualTo(new Histogram.Bucket(Long.MAX_VALUE, 6));
        assertThat(buckets)
                .allMatch(bucket -> bucket.count() == histogram.countAtMost(bucket.atMostNanos()));
        assertThat(histogram.countAtMost(14)).isZero();
        assertThat(histogram.countAtMost(15)).isEqualTo(2);
        assertThat(histogram.countAtMost(1_023)).isEqualTo(5);
    }

    private static ByteBuffer command(String text) {
        return UTF_8.encode(text);
    }
}
