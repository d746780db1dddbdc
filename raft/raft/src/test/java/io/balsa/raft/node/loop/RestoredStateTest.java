package io.balsa.raft.node.loop;

import static io.balsa.raft.node.MemberDisk.command;
import static io.balsa.raft.node.MemberDisk.commands;
import static io.balsa.raft.node.MemberDisk.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.RaftConfig;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.DurableStateMachine;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.MemberDisk;
import io.balsa.raft.spi.CorruptLogException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/// Checks that a member recovers from any state that a crash can leave, and does not start from any
/// other.
class RestoredStateTest {
    private static final MembershipEntry FIRST = membership(new EntryId(1, 1), 3);
    private static final EntryId BASE = new EntryId(3, 5);

    private final ManualRuntime runtime = new ManualRuntime();

    @TempDir private Path directory;
    private MemberDisk disk;

    @BeforeEach
    void open() {
        disk = new MemberDisk(directory);
    }

    private static MembershipEntry membership(EntryId id, int voters) {
        return new MembershipEntry(id, LocalGroup.voters(voters));
    }

    private static SnapshotMetadata metadata(long term, long index) {
        return new SnapshotMetadata(new EntryId(term, index), FIRST);
    }

    private void snapshot(SnapshotMetadata metadata) throws IOException {
        disk.snapshot(metadata, new DurableStateMachine());
    }

    private RestoredState comeBack() throws IOException {
        try (var log = disk.openLog();
                var snapshots = disk.openSnapshots()) {
            return RestoredState.of(log, snapshots, EntryId.NONE);
        }
    }

    private LogSlice logOnDisk() throws IOException {
        try (var log = disk.openLog()) {
            return log.recovery().log();
        }
    }

    // ---- What a crash may leave ----

    @Test
    void keepsALogThatHoldsTheLastEntryOfTheSnapshot() throws IOException {
        disk.log(new Ballot(2, null), commands(EntryId.NONE, 1, 2, 2, 2));
        snapshot(metadata(2, 3));

        var state = comeBack().state();

        assertThat(state.log()).isEqualTo(logOnDisk());
        assertThat(state.log().lastEntry()).isEqualTo(new EntryId(2, 4));
        assertThat(state.commitIndex()).isEqualTo(3);
    }

    @Test
    void resetsALogThatEndsBeforeTheSnapshot() throws IOException {
        disk.log(new Ballot(2, MemberId.of(2)), commands(EntryId.NONE, 1, 2, 2));
        snapshot(metadata(3, 9));

        var state = comeBack().state();

        assertThat(state.log()).isEqualTo(LogSlice.empty(new EntryId(3, 9)));
        assertThat(state.ballot()).isEqualTo(new Ballot(3, null));
        assertThat(logOnDisk()).isEqualTo(state.log());
    }

    @Test
    void resetsALogThatConflictsWithTheSnapshot() throws IOException {
        var ballot = new Ballot(4, MemberId.of(2));
        disk.log(ballot, commands(EntryId.NONE, 1, 2, 2, 2, 2));
        snapshot(metadata(3, 4));

        var state = comeBack().state();

        assertThat(state.log()).isEqualTo(LogSlice.empty(new EntryId(3, 4)));
        assertThat(state.ballot()).isEqualTo(ballot);
        assertThat(logOnDisk()).isEqualTo(state.log());
    }

    /// The leader of term 3 wrote entry 2 on this disk alone. The leader of term 4 had the entries
    /// of term 2 committed (§5.4.2, Figure 8), and this member stopped when it had received the
    /// snapshot.
    @Test
    void dropsWhatALaterLeaderHadWrittenHereAlone() throws IOException {
        disk.log(new Ballot(4, null), commands(EntryId.NONE, 1, 3));
        snapshot(metadata(2, 2));

        assertThat(comeBack().state().log()).isEqualTo(LogSlice.empty(new EntryId(2, 2)));
    }

    @Test
    void dropsWhatALaterLeaderHadWrittenHereAloneBeforeTheSnapshotEnds() throws IOException {
        disk.log(new Ballot(4, null), commands(EntryId.NONE, 1, 3));
        snapshot(metadata(2, 4));

        assertThat(comeBack().state().log()).isEqualTo(LogSlice.empty(new EntryId(2, 4)));
    }

    @Test
    void reportsThatNoElectionLedToTheTermOfTheBallot() throws IOException {
        disk.log(new Ballot(Long.MAX_VALUE, null), commands(EntryId.NONE, 1, 2));

        assertThatThrownBy(this::comeBack)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("elections cannot have reached")
                .hasMessageContaining("a shared secret");
    }

    // ---- What no crash leaves ----

    private void assertRejected(String what) throws IOException {
        var before = logOnDisk();
        assertThatThrownBy(this::comeBack)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(what)
                .hasMessageContaining("re-add the member with a new id");
        assertThat(logOnDisk()).isEqualTo(before);
    }

    @Test
    void rejectsALogWhoseBeginningNoSnapshotHolds() throws IOException {
        disk.logBehind(BASE, new Ballot(3, null), commands(BASE, 3, 3));
        assertRejected("the log starts after entry 3/5, but no snapshot covers that entry");

        snapshot(metadata(3, 4));
        assertRejected("the log starts after entry 3/5, but no snapshot covers that entry");
    }

    /// Both entries are committed, so they must be the same at the same index.
    @Test
    void rejectsASnapshotThatConflictsWithTheBaseOfTheLog() throws IOException {
        disk.logBehind(BASE, new Ballot(4, null), commands(BASE, 3, 3));

        snapshot(metadata(2, 5));
        assertRejected("after entry 3/5, but the latest snapshot ends with entry 2/5");

        snapshot(metadata(4, 5));
        assertRejected("after entry 3/5, but the latest snapshot ends with entry 4/5");
    }

    /// Both are committed, so the term cannot fall from one to the other.
    @Test
    void rejectsASnapshotOfAnEarlierTermThanTheLogBeginsWith() throws IOException {
        disk.logBehind(BASE, new Ballot(3, null), commands(BASE, 3, 3));
        snapshot(metadata(2, 9));

        assertRejected("after entry 3/5, but the latest snapshot ends with entry 2/9");
    }

    @Test
    void rejectsABallotThatIsOlderThanTheLog() throws IOException {
        disk.log(new Ballot(2, null), commands(EntryId.NONE, 1, 2, 3));

        assertRejected("the ballot has term 2, but the log ends with entry 3/3");
    }

    // ---- Which membership counts ----

    private Raft raft() throws IOException {
        var timing = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);
        var config =
                new RaftConfig(MemberId.of(1), timing, Limits.DEFAULT, ProtocolOptions.DEFAULT);
        var found = comeBack();
        return new Raft(config, found.state(), found.sizes()::bytesAt, new SplittableRandom(1));
    }

    @Test
    void takesTheMembershipOfTheSnapshotWhenTheLogHasNoneAfterIt() throws IOException {
        disk.logBehind(BASE, new Ballot(3, null), commands(BASE, 3, 3));
        snapshot(new SnapshotMetadata(BASE, FIRST));

        var raft = raft();

        assertThat(raft.membershipEntry()).isEqualTo(FIRST);
        assertThat(raft.committedMembership()).isEqualTo(FIRST);
    }

    @Test
    void takesTheMembershipOfTheLogThatIsNewerThanThatOfTheSnapshot() throws IOException {
        var newer = membership(new EntryId(3, 6), 4);
        disk.logBehind(BASE, new Ballot(3, null), entry(newer), command(new EntryId(3, 7)));
        snapshot(new SnapshotMetadata(BASE, FIRST));

        var raft = raft();

        assertThat(raft.membershipEntry()).isEqualTo(newer);
        assertThat(raft.committedMembership()).isEqualTo(FIRST);
    }

    @Test
    void takesTheMembershipOfTheSnapshotThatIsNewerThanThatOfTheLog() throws IOException {
        var newer = membership(new EntryId(3, 8), 4);
        disk.log(new Ballot(3, null), entry(FIRST), command(new EntryId(2, 2)));
        snapshot(new SnapshotMetadata(new EntryId(3, 9), newer));

        var raft = raft();

        assertThat(raft.membershipEntry()).isEqualTo(newer);
        assertThat(raft.committedMembership()).isEqualTo(newer);
    }

    @Test
    void findsOneMembershipWhereSnapshotAndLogHoldTheSame() throws IOException {
        var second = membership(new EntryId(2, 2), 4);
        disk.log(
                new Ballot(2, null),
                entry(FIRST),
                entry(second),
                command(new EntryId(2, 3)),
                command(new EntryId(2, 4)));
        snapshot(new SnapshotMetadata(new EntryId(2, 3), second));

        var raft = raft();

        assertThat(raft.membershipEntry()).isEqualTo(second);
        assertThat(raft.committedMembership()).isEqualTo(second);
    }

    // ---- What is applied again ----

    /// Stores do not keep the commit index. The leader sends it again.
    @Test
    void appliesWhatWasCommittedAfterTheSnapshotOnceMore() throws IOException {
        var alone = membership(new EntryId(1, 1), 1);
        var last = new EntryId(1, 4);
        disk.log(
                new Ballot(1, null),
                entry(alone),
                command(new EntryId(1, 2)),
                command(new EntryId(1, 3)),
                command(last),
                command(new EntryId(1, 5)),
                command(new EntryId(1, 6)));
        disk.snapshot(new SnapshotMetadata(last, alone), DurableStateMachine.upTo(last, 3));
        var machine = new DurableStateMachine();
        try (var node = disk.start(runtime, machine)) {
            runtime.run();
            assertThat(machine.words()).containsExactly("word-2", "word-3", "word-4");

            var recovered = node.await().recovered(LocalGroup.LONG);
            runtime.pass(LocalGroup.LONG.toNanos());

            assertThat(recovered).isCompleted();
            assertThat(machine.words())
                    .containsExactly("word-2", "word-3", "word-4", "word-5", "word-6");
        }
    }
}
