package io.balsa.raft.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.MemberLogger;

import org.junit.jupiter.api.Test;

import java.util.SortedMap;
import java.util.TreeMap;

class OperatorLogTest {
    private static final MemberId TWO = MemberId.of(2);
    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);
    private static final LogState LOG =
            new LogState(EntryId.NONE, EntryId.NONE, 1, 1, 1, new EntryId(1, 1));

    private final LogLines lines = new LogLines();
    private final OperatorLog log = new OperatorLog(TWO, TIMING, MemberLogger.of(lines));
    private RaftState shown = state(MembershipStatus.VOTER, LogTrust.PROVEN, 1);

    private static RaftState state(
            MembershipStatus membershipStatus, LogTrust logTrust, long membershipIndex) {
        var entry = new MembershipEntry(new EntryId(1, membershipIndex), LocalGroup.voters(1));
        var leader = MemberId.of(1);
        return new RaftState(
                GroupId.FIRST,
                TWO,
                membershipStatus,
                logTrust,
                DiskState.WRITABLE,
                RaftState.ApplyState.APPLYING,
                new Role.Follower(leader),
                1,
                leader,
                LOG,
                entry,
                entry,
                new TreeMap<>(),
                0);
    }

    private void show(MembershipStatus membershipStatus, LogTrust logTrust, long membershipIndex) {
        var next = state(membershipStatus, logTrust, membershipIndex);
        log.onState(shown, next, 0);
        shown = next;
    }

    @Test
    void logsTheMembershipOnceItIsCommitted() {
        show(MembershipStatus.VOTER, LogTrust.PROVEN, 2);
        show(MembershipStatus.VOTER, LogTrust.PROVEN, 2);

        assertThat(lines.take())
                .singleElement()
                .asString()
                .startsWith("INFO member 2: the membership is now voters 1 (")
                .endsWith(" (entry " + new EntryId(1, 2) + ")");
    }

    @Test
    void logsTheLastContactsWhenItStepsDown() {
        var followers = new TreeMap<MemberId, FollowerStatus>();
        followers.put(MemberId.of(1), heardAt(8_000_000_000L));
        followers.put(MemberId.of(3), heardAt(Message.NO_STAMP));
        var leading = withRole(new Role.Leader(), followers);

        log.onState(leading, withRole(new Role.Follower(null), new TreeMap<>()), 9_100_000_000L);

        assertThat(lines.take())
                .containsExactly(
                        "WARN member 2 stepped down as leader of term 1. Last contact:"
                                + " member 1 1100 ms ago, member 3 never; a leader"
                                + " must hear from a majority every 1000 ms");
    }

    private static FollowerStatus heardAt(long time) {
        var progress =
                new FollowerProgress(
                        1,
                        FollowerProgress.Phase.REPLICATING,
                        0,
                        0,
                        time,
                        true,
                        DiskState.WRITABLE,
                        true,
                        100);
        return new FollowerStatus(progress, 0, null, null);
    }

    private static RaftState withRole(Role role, SortedMap<MemberId, FollowerStatus> followers) {
        var like = state(MembershipStatus.VOTER, LogTrust.PROVEN, 1);
        return new RaftState(
                GroupId.FIRST,
                TWO,
                like.membershipStatus(),
                like.logTrust(),
                like.disk(),
                RaftState.ApplyState.APPLYING,
                role,
                like.term(),
                null,
                LOG,
                like.effective(),
                like.committed(),
                followers,
                0);
    }

    @Test
    void reportsItsOwnRemovalOnce() {
        show(MembershipStatus.REMOVED, LogTrust.PROVEN, 1);
        show(MembershipStatus.REMOVED, LogTrust.PROVEN, 1);

        assertThat(lines.take()).singleElement().asString().startsWith("INFO member 2 was removed");
    }

    @Test
    void warnsOnceOfItsOwnIsolationAndReportsWhenThatEnds() {
        show(MembershipStatus.VOTER, LogTrust.ISOLATED, 1);
        show(MembershipStatus.VOTER, LogTrust.ISOLATED, 1);
        assertThat(lines.take())
                .singleElement()
                .asString()
                .startsWith("WARN member 2 was isolated by its leader");

        show(MembershipStatus.VOTER, LogTrust.UNPROVEN, 1);
        show(MembershipStatus.VOTER, LogTrust.PROVEN, 1);
        assertThat(lines.take()).containsExactly("INFO member 2 was readmitted");
    }

    @Test
    void warnsOfMessagesWithImpossibleTermsOnceAMinute() {
        log.onImplausibleTerm(MemberId.of(1), 9_000_000, 3, 0);
        assertThat(lines.take()).singleElement().asString().contains("its term is 9000000");

        log.onImplausibleTerm(MemberId.of(1), 9_000_000, 3, 59_000_000_000L);
        assertThat(lines.take()).isEmpty();

        log.onImplausibleTerm(MemberId.of(1), 9_000_000, 3, 60_000_000_000L);
        assertThat(lines.take()).hasSize(1);
    }
}
