package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.TWO;
import static io.balsa.raft.core.LoneMember.slice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.core.Message.AppendEntries;
import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.ProtocolOptions.Retention;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeMap;

/// Checks that a log drops entries that a snapshot covers, and no others (§7).
class PurgeTest {
    private static final MembershipEntry MEMBERSHIP = membership(new EntryId(1, 1), 1, 2, 3);

    private static MembershipEntry membership(EntryId id, long... members) {
        var addresses = new TreeMap<MemberId, String>();
        for (var member : members) {
            addresses.put(MemberId.of(member), "m" + member);
        }
        return new MembershipEntry(id, Membership.ofVoters(addresses));
    }

    /// A follower of member 2 in term 2 with ten committed entries of ten bytes each.
    private static LoneMember memberThatKeeps(Retention retention) {
        var log = slice(EntryId.NONE, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2);
        var options = new ProtocolOptions(100, ProtocolOptions.NO_LEASE, retention, 0);
        var member =
                new LoneMember(
                        options,
                        new PersistedState(
                                new Ballot(2, null),
                                new LogSlice(
                                        log.previous(),
                                        log.termStarts(),
                                        log.lastIndex(),
                                        List.of(MEMBERSHIP))));
        member.receive(TWO, new AppendEntries(2, LogSlice.empty(new EntryId(2, 10)), 10, 1));
        member.forget();
        return member;
    }

    private static SnapshotMetadata snapshot(long index) {
        return new SnapshotMetadata(new EntryId(2, index), MEMBERSHIP);
    }

    private static List<Long> purged(LoneMember member) {
        return member.done(Effect.Purge.class).stream()
                .map(purge -> purge.through().index())
                .toList();
    }

    @Test
    void retainsTheConfiguredNumberOfEntries() {
        var member = memberThatKeeps(new Retention(3, 1_000));

        member.step(new Event.SnapshotSaved(snapshot(9)));

        assertThat(member.done(Effect.Purge.class))
                .containsExactly(new Effect.Purge(new EntryId(2, 6)));
    }

    @Test
    void retainsTheConfiguredNumberOfBytes() {
        var member = memberThatKeeps(new Retention(1_000, 25));

        member.step(new Event.SnapshotSaved(snapshot(9)));

        assertThat(purged(member)).containsExactly(7L);
        assertThat(member.raft().snapshot()).isEqualTo(new EntryId(2, 9));
    }

    @Test
    void retainsBytesUpToTheExactLimit() {
        var member = memberThatKeeps(new Retention(1_000, 30));

        member.step(new Event.SnapshotSaved(snapshot(9)));

        assertThat(purged(member)).containsExactly(6L);
    }

    @Test
    void keepsAllOfAShortLog() {
        var member = memberThatKeeps(new Retention(9, 1_000));

        member.step(new Event.SnapshotSaved(snapshot(9)));

        assertThat(purged(member)).isEmpty();
    }

    @Test
    void purgesTheWholeLogWhenNothingIsToBeKept() {
        var member = memberThatKeeps(new Retention(0, 0));

        member.step(new Event.SnapshotSaved(snapshot(10)));

        assertThat(purged(member)).containsExactly(10L);
        assertThat(member.raft().lastEntry()).isEqualTo(new EntryId(2, 10));
        assertThat(member.raft().membership()).isEqualTo(MEMBERSHIP.membership());
        assertThat(member.raft().committedMembership().membership())
                .isEqualTo(MEMBERSHIP.membership());
    }

    @Test
    void ignoresAnOlderSnapshot() {
        var member = memberThatKeeps(new Retention(0, 0));

        member.step(new Event.SnapshotSaved(snapshot(8)));
        member.step(new Event.SnapshotSaved(snapshot(5)));

        assertThat(purged(member)).containsExactly(8L);
    }

    @Test
    void purgesManuallyOnlyWhatASnapshotHolds() {
        var member = memberThatKeeps(new Retention(100, 1_000));

        member.step(new Event.PurgeRequested(4));
        assertThat(purged(member)).isEmpty();

        member.step(new Event.SnapshotSaved(snapshot(8)));
        member.step(new Event.PurgeRequested(4));
        member.step(new Event.PurgeRequested(100));
        member.step(new Event.PurgeRequested(6));

        assertThat(purged(member)).containsExactly(4L, 8L);
    }

    @Test
    void purgesWhatIsAheadOfTheDiskOnceItIsWritten() {
        var member = memberThatKeeps(new Retention(100, 1_000));
        member.holdDisk();
        member.receive(TWO, new AppendEntries(2, slice(new EntryId(2, 10), 2, 2), 12, 2));
        member.step(new Event.SnapshotSaved(snapshot(12)));

        member.step(new Event.PurgeRequested(12));
        member.step(new Event.PurgeRequested(4));
        assertThat(purged(member)).containsExactly(10L);

        member.finishWrites();
        assertThat(purged(member)).containsExactly(10L, 12L);
    }

    @Test
    void appendsToAPurgedLog() {
        var member = memberThatKeeps(new Retention(0, 0));
        member.step(new Event.SnapshotSaved(snapshot(10)));

        member.receive(TWO, new AppendEntries(2, slice(new EntryId(2, 10), 2, 2), 12, 2));

        assertThat(member.sent(TWO, Appended.class)).isEqualTo(new Appended(2, 12, 2));
        assertThat(member.done(Effect.Commit.class)).containsExactly(new Effect.Commit(12));
    }

    /// This is a late duplicate of a message. Its entries have since been purged.
    @Test
    void findsNothingNewInEntriesThatItHasPurged() {
        var member = memberThatKeeps(new Retention(0, 0));
        member.step(new Event.SnapshotSaved(snapshot(10)));

        member.receive(TWO, new AppendEntries(2, slice(new EntryId(2, 4), 2, 2), 10, 2));
        member.receive(TWO, new AppendEntries(2, slice(new EntryId(2, 8), 2, 2, 2), 10, 3));

        assertThat(member.sent(TWO, Appended.class)).isEqualTo(new Appended(2, 11, 3));
        assertThat(member.raft().lastEntry()).isEqualTo(new EntryId(2, 11));
    }

    @Test
    void continuesFromASnapshotAndTheLogAfterIt() {
        var log = slice(new EntryId(2, 6), 2, 3);
        var later = membership(new EntryId(3, 8), 1, 2, 3, 4);
        var member =
                new LoneMember(
                        ProtocolOptions.DEFAULT,
                        new PersistedState(
                                new Ballot(3, null),
                                new LogSlice(log.previous(), log.termStarts(), 8, List.of(later)),
                                snapshot(7)));
        member.step(new Event.TimePassed());

        assertThat(member.raft().commitIndex()).isEqualTo(7);
        assertThat(member.raft().lastEntry()).isEqualTo(new EntryId(3, 8));
        assertThat(member.raft().committedMembership().membership())
                .isEqualTo(MEMBERSHIP.membership());
        assertThat(member.raft().membership()).isEqualTo(later.membership());
        assertThat(member.done(Effect.Commit.class)).isEmpty();
    }

    /// The state machine has its own disk and holds entry 8. So that entry was committed, and a
    /// snapshot may contain it even before a leader has said that it is committed.
    @Test
    void continuesFromWhatWasAppliedAfterTheSnapshot() {
        var log = slice(new EntryId(2, 6), 2, 3);
        var later = membership(new EntryId(3, 8), 1, 2, 3, 4);
        var member =
                new LoneMember(
                        new ProtocolOptions(100, ProtocolOptions.NO_LEASE, new Retention(0, 0), 0),
                        new PersistedState(
                                new Ballot(3, null),
                                new LogSlice(log.previous(), log.termStarts(), 8, List.of(later)),
                                snapshot(7),
                                later.id()));

        member.step(new Event.SnapshotSaved(new SnapshotMetadata(later.id(), later)));

        assertThat(member.raft().commitIndex()).isEqualTo(8);
        assertThat(member.raft().committedMembership()).isEqualTo(later);
        assertThat(member.done(Effect.Commit.class)).isEmpty();
        assertThat(purged(member)).containsExactly(8L);
    }

    @Test
    void forgetsWhereFormerMembersWereReached() {
        var log = slice(new EntryId(2, 6), 2, 3);
        var settled = membership(new EntryId(3, 8), 1, 2);
        var member =
                new LoneMember(
                        new ProtocolOptions(100, ProtocolOptions.NO_LEASE, new Retention(0, 0), 0),
                        new PersistedState(
                                new Ballot(3, null),
                                new LogSlice(log.previous(), log.termStarts(), 8, List.of(settled)),
                                snapshot(7),
                                settled.id()));
        assertThat(member.raft().addresses()).containsKey(LoneMember.THREE);

        member.step(new Event.SnapshotSaved(new SnapshotMetadata(settled.id(), settled)));

        assertThat(member.raft().addresses()).isEqualTo(settled.membership().addresses());
    }

    @Test
    void rejectsALogThatEndsBeforeWhatWasApplied() {
        assertThatThrownBy(() ->
                        new LoneMember(
                                ProtocolOptions.DEFAULT,
                                new PersistedState(
                                        new Ballot(3, null),
                                        slice(new EntryId(2, 6), 2, 3),
                                        snapshot(7),
                                        new EntryId(3, 9))))
                .hasMessageContaining("the applied entries are in the log");
    }

    @Test
    void rejectsALogThatBeginsAfterItsSnapshot() {
        assertThatThrownBy(() ->
                        new LoneMember(
                                ProtocolOptions.DEFAULT,
                                new PersistedState(
                                        new Ballot(3, null),
                                        slice(new EntryId(2, 8), 2, 3),
                                        snapshot(7))))
                .hasMessageContaining("log starts at or before the end of the snapshot");
    }
}
