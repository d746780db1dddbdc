package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Checks lease reads on complete members: five voters and a learner, with a manual clock. A
/// partitioned member gets no responses from a quorum, so any read that it serves was served by the
/// lease.
class LeaseReadsTest {
    private static final int LEARNER = 6;
    private static final long MILLISECOND = 1_000_000;

    private final ManualClockGroup group = new ManualClockGroup(5, LEARNER);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void areServedByAPartitionedLeaderWhileItsLeaseLasts() {
        group.write(1, "x");
        group.beginLease();
        group.cut(1);

        group.pass(ManualClockGroup.LEASE_NANOS - MILLISECOND);

        assertThat(completed(group.leaseRead(1))).containsExactly("x");
        assertThat(group.read(1, Consistency.LINEARIZABLE)).isNotDone();
    }

    @Test
    void waitWhenTheLeaseHasExpiredAndFailIfTheyFindNoOtherLeader() {
        group.write(1, "x");
        group.beginLease();
        group.cut(1);

        group.pass(ManualClockGroup.LEASE_NANOS);
        var read = group.leaseRead(1);
        assertThat(read).isNotDone();
        assertThat(group.node(1).state().role()).isEqualTo(new Role.Leader());

        group.pass(
                ManualClockGroup.TIMING.electionMinNanos()
                        - ManualClockGroup.LEASE_NANOS
                        + MILLISECOND);
        assertThat(group.node(1).state().role()).isNotEqualTo(new Role.Leader());
        var later = group.leaseRead(1);

        group.pass(NodeLimits.DEFAULT.requestTimeoutNanos());
        assertThat(read.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
        assertThat(later.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
    }

    @Test
    void areServedOnAFollowerAndALearnerByTheLeadersLease() {
        group.write(1, "x");
        group.beginLease();
        group.cut(3, 4, 5);

        for (var member : List.of(2, LEARNER)) {
            assertThat(group.read(member, Consistency.LINEARIZABLE)).isNotDone();
            assertThat(completed(group.leaseRead(member))).containsExactly("x");
        }
        assertThat(group.node(LEARNER).state().membershipStatus())
                .isEqualTo(MembershipStatus.LEARNER);
    }

    @Test
    void waitOnAFollowerAndALearnerUntilTheyHaveWhatTheLeaderKnows() {
        group.cut(2, LEARNER);
        group.write(1, "missed");
        group.beginLease();
        group.reconnect(2, LEARNER);
        group.cut(3, 4, 5);

        var reads = List.of(group.leaseRead(2), group.leaseRead(LEARNER));

        assertThat(reads).noneMatch(CompletableFuture::isDone);
        group.pass(ManualClockGroup.LEASE_NANOS - MILLISECOND);
        for (var read : reads) {
            assertThat(completed(read)).containsExactly("missed");
        }
    }

    @Test
    void areNotServedOnAFollowerAndALearnerWhenTheLeaseHasExpired() {
        group.write(1, "x");
        group.beginLease();
        group.cut(3, 4, 5);

        group.pass(ManualClockGroup.LEASE_NANOS);
        var reads = List.of(group.leaseRead(2), group.leaseRead(LEARNER));
        assertThat(reads).noneMatch(CompletableFuture::isDone);

        group.reconnect(3, 4, 5);
        group.pass(2 * ManualClockGroup.TIMING.heartbeatNanos());
        for (var read : reads) {
            assertThat(completed(read)).containsExactly("x");
        }
    }

    /// From the instant at which the others may have a new leader, the old one must not serve
    /// reads. And a member that returns must see everything that was written meanwhile.
    @Test
    void neverMissWhatALaterLeaderHasAcknowledged() {
        group.write(1, "x");
        group.cut(1, LEARNER);
        var readsOfOld = new ArrayList<CompletableFuture<List<String>>>();

        while (group.leaderOtherThan(1) == 0) {
            group.pass(MILLISECOND);
            readsOfOld.add(group.leaseRead(1));
            readsOfOld.add(group.leaseRead(LEARNER));
        }
        var later = group.leaderOtherThan(1);
        group.write(later, "y");
        readsOfOld.stream()
                .filter(read -> read.isDone() && !read.isCompletedExceptionally())
                .forEach(read -> assertThat(read.join()).containsExactly("x"));
        assertThat(group.leaseRead(1)).isNotDone();
        var waiting = group.leaseRead(LEARNER);
        assertThat(waiting).isNotDone();
        assertThat(completed(group.leaseRead(later))).containsExactly("x", "y");

        group.reconnect(1, LEARNER);
        group.pass(ManualClockGroup.TIMING.electionMaxNanos());

        for (var member : List.of(1, 2, 3, 4, 5, LEARNER)) {
            assertThat(completed(group.leaseRead(member))).containsExactly("x", "y");
        }
        assertThat(waiting).isDone();
    }

    @Test
    void areNotServedByTheLeaseDuringALeadershipTransfer() {
        group.write(1, "x");
        group.beginLease();
        var _ = group.node(1).membership().transferLeadership(MemberId.of(2));
        group.run();

        assertThat(group.leaderOtherThan(1)).isEqualTo(2);
        group.write(2, "y");

        for (var member : List.of(1, 2, LEARNER)) {
            assertThat(completed(group.leaseRead(member))).containsExactly("x", "y");
        }
    }

    private static List<String> completed(CompletableFuture<List<String>> read) {
        assertThat(read).isCompleted();
        return read.join();
    }
}
