package io.balsa.server.service.store;

import static io.balsa.raft.model.LogTrust.PROVEN;
import static io.balsa.raft.model.LogTrust.UNPROVEN;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.junit.jupiter.api.Test;

import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

class CatchUpTest {
    private static final MemberId LEADER = MemberId.of(1);
    private static final MembershipEntry MEMBERSHIP =
            new MembershipEntry(EntryId.NONE, Membership.NONE);

    @Test
    void aRestartedMemberMustApplyTheLogThatItStartedWith() {
        var catchUp = new CatchUp(state(PROVEN, 3, 10), () -> false, CompletableFuture::new);

        assertThat(catchUp.isDone(() -> state(PROVEN, 9, 12))).isFalse();
        assertThat(catchUp.isDone(() -> state(PROVEN, 10, 14))).isTrue();
    }

    /// A follower can have all committed entries before it learns that they are committed.
    @Test
    void aWipedMemberMustApplyItsWholeLogOnceThatIsProven() {
        var catchUp = new CatchUp(state(UNPROVEN, 0, 0), () -> false, CompletableFuture::new);

        assertThat(catchUp.isDone(() -> state(UNPROVEN, 4, 4))).isFalse();
        assertThat(catchUp.isDone(() -> state(PROVEN, 4, 10))).isFalse();
        assertThat(catchUp.isDone(() -> state(PROVEN, 10, 14))).isTrue();
    }

    /// A follower that has applied all that it knows to be committed.
    private static RaftState state(LogTrust trust, long commitIndex, int lastIndex) {
        var last = lastIndex == 0 ? EntryId.NONE : new EntryId(1, lastIndex);
        return new RaftState(
                GroupId.FIRST,
                MemberId.of(2),
                MembershipStatus.VOTER,
                trust,
                DiskState.WRITABLE,
                RaftState.ApplyState.APPLYING,
                new Role.Follower(LEADER),
                1,
                LEADER,
                new LogState(EntryId.NONE, EntryId.NONE, commitIndex, commitIndex, lastIndex, last),
                MEMBERSHIP,
                MEMBERSHIP,
                new TreeMap<>(),
                0);
    }
}
