package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.Consistency;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;
import java.util.List;

/// Checks which proposals are combined, and for how long they wait: a group of one with a clock
/// that the test controls.
class ProposalBatcherTest {
    private static final long DISK_NANOS = 1_000_000;
    private static final long ROUND_NANOS = 250_000;
    private static final int LARGE = 128 << 10;

    private final ManualRuntime runtime = new ManualRuntime();
    private final LocalGroup group = LocalGroup.alone(runtime, NodeLimits.DEFAULT);
    private final Node<Integer> leader = group.node(1);
    private long before;

    @BeforeEach
    void lead() {
        runtime.run();
        before = leader.state().lastEntry().index();
    }

    @AfterEach
    void close() {
        group.close();
    }

    /// Proposes a command of this size, and runs all tasks that are due.
    private void propose(int bytes) {
        assertThat(leader.submit(ByteBuffer.allocate(bytes))).isTrue();
        runtime.run();
    }

    private long appended() {
        return leader.state().lastEntry().index() - before;
    }

    private long writes() {
        return leader.counters().diskWrites();
    }

    @Test
    void nothingWaitsWhileNothingIsInProgress() {
        propose(1);
        propose(1);

        assertThat(appended()).isEqualTo(2);
    }

    @Test
    void whatComesWhileTheDiskIsBusyIsOneBatch() {
        runtime.hold("disk");
        propose(1);
        propose(1);
        propose(LARGE);
        assertThat(appended()).isEqualTo(1);
        var written = writes();

        runtime.release();
        runtime.run();

        assertThat(appended()).isEqualTo(3);
        assertThat(writes()).isEqualTo(written + 2);
    }

    /// If the leader took so long for one step, followers would start an election.
    @Test
    void theFirstOfVeryManyCommandsDoNotWaitForTheLast() {
        runtime.hold("disk");
        for (var number = 0; number < 4_000; number++) {
            assertThat(leader.submit(ByteBuffer.allocate(1))).isTrue();
        }
        runtime.run();

        assertThat(appended()).isBetween(1L, 2_000L);
    }

    @Test
    void waitsForASlowDiskForAMillisecondAtMost() {
        runtime.hold("disk");
        propose(1);
        propose(1);

        runtime.pass(DISK_NANOS - 1);
        assertThat(appended()).isEqualTo(1);
        runtime.pass(1);
        assertThat(appended()).isEqualTo(2);
    }

    @Test
    void aSmallBatchWaitsUntilTheOneBeforeIsApplied() {
        runtime.hold("apply");
        propose(1);
        propose(1);
        propose(1);
        assertThat(appended()).isEqualTo(1);
        var written = writes();

        runtime.release();
        runtime.run();

        assertThat(appended()).isEqualTo(3);
        assertThat(writes()).isEqualTo(written + 1);
    }

    @Test
    void aSmallBatchWaitsForTheRestOfTheRoundForAQuarterOfAMillisecondAtMost() {
        runtime.hold("apply");
        propose(1);
        propose(1);

        runtime.pass(ROUND_NANOS - 1);
        assertThat(appended()).isEqualTo(1);
        runtime.pass(1);
        assertThat(appended()).isEqualTo(2);
    }

    @Test
    void theRestOfTheRoundCountsFromWhenTheDiskIsDone() {
        runtime.hold("disk");
        propose(1);
        propose(1);
        runtime.pass(DISK_NANOS - 1);

        runtime.hold("apply");
        runtime.run();
        assertThat(appended()).isEqualTo(1);
        runtime.pass(ROUND_NANOS - 1);
        assertThat(appended()).isEqualTo(1);
        runtime.pass(1);
        assertThat(appended()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"20, 2000000", "200, 4000000"})
    void waitsLongerTheMoreCommandsAreInFlight(int commands, long nanos) {
        runtime.hold("apply");
        for (var number = 0; number < commands; number++) {
            assertThat(leader.submit(ByteBuffer.allocate(0))).isTrue();
        }
        runtime.run();
        propose(0);

        runtime.pass(nanos - 1);
        assertThat(appended()).isEqualTo(commands);
        runtime.pass(1);
        assertThat(appended()).isEqualTo(commands + 1);
    }

    @Test
    void forwardedProposalsJoinTheLeadersBatch() {
        var shared = new ManualRuntime();
        try (var three = LocalGroup.of(3, shared)) {
            shared.pass(SECONDS.toNanos(1));
            var last = three.node(1).state().lastEntry().index();
            shared.hold("disk");
            for (var member : List.of(1, 2, 3, 1)) {
                assertThat(three.node(member).submit(ByteBuffer.allocate(1))).isTrue();
                shared.run();
            }
            assertThat(three.node(1).state().lastEntry().index()).isEqualTo(last + 1);

            shared.release();
            shared.run();
            assertThat(three.node(1).state().appliedIndex()).isEqualTo(last + 4);
        }
    }

    @Test
    void aLargeBatchWaitsForTheDiskAlone() {
        runtime.hold("apply");
        propose(1);
        propose(LARGE);

        assertThat(appended()).isEqualTo(2);
    }

    @Test
    void readsDoNotWaitWithTheProposals() {
        runtime.hold("disk");
        propose(1);
        propose(1);

        var read = leader.read(Consistency.LOCAL, () -> 1);
        runtime.run();

        assertThat(read).isCompletedWithValue(1);
        assertThat(appended()).isEqualTo(1);
    }
}
