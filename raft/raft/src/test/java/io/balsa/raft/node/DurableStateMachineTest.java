package io.balsa.raft.node;

import static io.balsa.raft.node.MemberDisk.command;
import static io.balsa.raft.node.MemberDisk.commands;
import static io.balsa.raft.node.MemberDisk.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Checks that a state machine with its own disk continues where it stopped, and that no entry is
/// applied twice or skipped.
class DurableStateMachineTest {
    private static final Ballot BALLOT = new Ballot(2, null);
    private static final MembershipEntry ALONE =
            new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(1));
    private static final MembershipEntry THREE =
            new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(3));
    private static final EntryId FOURTH = new EntryId(2, 4);
    private static final EntryId SIXTH = new EntryId(2, 6);

    private final ManualRuntime runtime = new ManualRuntime();

    @TempDir private Path directory;
    private MemberDisk disk;

    @BeforeEach
    void open() {
        disk = new MemberDisk(directory);
    }

    // ---- Where it resumes ----

    private void assertContinues(DurableStateMachine machine, String... words) throws IOException {
        try (var node = disk.start(runtime, machine)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            var response = node.propose(UTF_8.encode("new"));
            runtime.run();

            assertThat(response).isCompleted();
            assertThat(machine.words()).containsExactly(words);
        }
    }

    @Test
    void resumesAtItsPositionInTheLog() throws IOException {
        disk.log(
                BALLOT,
                entry(ALONE),
                command(new EntryId(2, 2)),
                command(new EntryId(2, 3)),
                command(FOURTH),
                command(new EntryId(2, 5)));
        var machine = DurableStateMachine.upTo(FOURTH, 3);

        assertContinues(machine, "word-2", "word-3", "word-4", "word-5", "new");
        assertThat(machine.restores()).isZero();
    }

    @Test
    void resumesAfterASnapshotThatItHasReached() throws IOException {
        disk.logBehind(FOURTH, BALLOT, commands(FOURTH, 2, 2));
        disk.snapshot(new SnapshotMetadata(FOURTH, ALONE), DurableStateMachine.upTo(FOURTH, 3));
        var machine = DurableStateMachine.upTo(FOURTH, 3);

        assertContinues(machine, "word-2", "word-3", "word-4", "word-5", "word-6", "new");
        assertThat(machine.restores()).isZero();
    }

    @Test
    void isRestoredFromASnapshotThatIsAheadOfIt() throws IOException {
        disk.logBehind(FOURTH, BALLOT, commands(FOURTH, 2, 2));
        disk.snapshot(new SnapshotMetadata(FOURTH, ALONE), DurableStateMachine.upTo(FOURTH, 3));
        var machine = DurableStateMachine.upTo(new EntryId(2, 3), 2);

        assertContinues(machine, "word-2", "word-3", "word-4", "word-5", "word-6", "new");
        assertThat(machine.restores()).isEqualTo(1);
    }

    /// The member is alone, so its own entries stand in for those that a leader would send again.
    @Test
    void skipsWhatItHasAppliedAheadOfItsLog() throws IOException {
        disk.log(BALLOT, behindAlone(1));
        var machine = DurableStateMachine.upTo(new EntryId(3, 4), 3).runningAhead();

        try (var node = disk.start(runtime, machine)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            var read = node.read(Consistency.LOCAL, () -> true);
            runtime.run();
            assertThat(read).isNotDone();

            assertThat(node.propose(UTF_8.encode("word-4"))).isNotDone();
            assertThat(node.propose(UTF_8.encode("new"))).isNotDone();
            runtime.run();
            assertThat(read).isCompleted();
            assertThat(machine.words()).containsExactly("word-2", "word-3", "word-4", "new");
        }
    }

    /// As after a forced recovery. No new command may be skipped.
    @ParameterizedTest
    @CsvSource({"2, 3", "4, 3", "2, 100"})
    void stopsIfTheGroupCommitsOtherEntriesThanItHasAppliedAhead(long term, long index)
            throws IOException {
        disk.log(BALLOT, behindAlone(1));
        var machine = DurableStateMachine.upTo(new EntryId(term, index), 2).runningAhead();

        try (var node = disk.start(runtime, machine)) {
            runtime.pass(LocalGroup.LONG.toNanos());

            assertThat(node.termination())
                    .failsWithin(LocalGroup.LONG)
                    .withThrowableThat()
                    .withMessageContaining("another history");
        }
    }

    // ---- The contents of its snapshots ----

    private SnapshotMetadata takeSnapshotAlone(DurableStateMachine machine) throws IOException {
        try (var node = disk.start(runtime, machine)) {
            var taken = node.trigger().snapshot();
            runtime.run();
            assertThat(taken).isCompletedWithValue(SIXTH);
            assertThat(node.termination()).isNotDone();
            assertThat(node.state().log().purged()).isEqualTo(SIXTH);
        }
        try (var snapshots = disk.openSnapshots()) {
            return requireNonNull(snapshots.latest());
        }
    }

    @Test
    void failsAnExportThatIsQueuedWhenTheMemberStops() throws IOException {
        disk.logBehind(FOURTH, BALLOT);
        disk.snapshot(new SnapshotMetadata(FOURTH, THREE), DurableStateMachine.upTo(FOURTH, 3));
        var node = disk.start(runtime, DurableStateMachine.upTo(FOURTH, 3));
        runtime.hold("snapshot");
        var export = node.trigger().exportSnapshot(directory.resolve("archive.zip"));
        runtime.run();
        assertThat(export).isNotDone();

        node.close();

        assertThat(export.exceptionNow()).isInstanceOf(RaftException.Stopped.class);
    }

    /// The entry with the membership was purged long ago, so only the previous snapshot knows it.
    /// Applied entries are committed, even if no leader has said so since the start.
    @Test
    void keepsTheMembershipOfTheSnapshotThatItHasPassed() throws IOException {
        disk.logBehind(FOURTH, BALLOT, commands(FOURTH, 2, 2));
        disk.snapshot(new SnapshotMetadata(FOURTH, THREE), DurableStateMachine.upTo(FOURTH, 3));

        var taken = takeSnapshotAlone(DurableStateMachine.upTo(SIXTH, 5));

        assertThat(taken).isEqualTo(new SnapshotMetadata(SIXTH, THREE));
    }

    @Test
    void knowsTheMembershipThatItHasPassedInTheLog() throws IOException {
        var second = new MembershipEntry(new EntryId(2, 5), LocalGroup.voters(4));
        var third = new MembershipEntry(new EntryId(2, 7), LocalGroup.voters(5));
        disk.logBehind(FOURTH, BALLOT, entry(second), command(SIXTH), entry(third));
        disk.snapshot(new SnapshotMetadata(FOURTH, THREE), DurableStateMachine.upTo(FOURTH, 3));

        var taken = takeSnapshotAlone(DurableStateMachine.upTo(SIXTH, 4));

        assertThat(taken).isEqualTo(new SnapshotMetadata(SIXTH, second));
    }

    // ---- When it takes snapshots ----

    /// The first membership, and this many commands.
    private static Entry[] behindAlone(int commands) {
        var terms = LongStream.generate(BALLOT::term).limit(commands).toArray();
        return Stream.concat(Stream.of(entry(ALONE)), Stream.of(commands(ALONE.id(), terms)))
                .toArray(Entry[]::new);
    }

    /// Applies two more entries, the blank one of the term and a command. Returns whether a
    /// snapshot covers them.
    private boolean takesSnapshotAfterTwoMore(DurableStateMachine machine, SnapshotPolicy policy)
            throws IOException {
        var applied = machine.applied().index();
        try (var node = disk.start(runtime, machine, policy)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            assertThat(node.propose(UTF_8.encode("new"))).isNotDone();
            runtime.run();
            assertThat(node.state().log().appliedIndex()).isEqualTo(applied + 2);
            return node.state().log().snapshot().index() == applied + 2;
        }
    }

    /// Otherwise a member that always restarts before that many entries are applied would never
    /// take a snapshot.
    @ParameterizedTest
    @CsvSource({"4, true", "5, false"})
    void countsTheEntriesBetweenTheSnapshotAndWhatItHasApplied(long entriesMax, boolean isTaken)
            throws IOException {
        disk.log(BALLOT, behindAlone(5));
        disk.snapshot(new SnapshotMetadata(FOURTH, ALONE), DurableStateMachine.upTo(FOURTH, 3));
        var policy = SnapshotPolicy.everyEntries(entriesMax);

        assertThat(takesSnapshotAfterTwoMore(DurableStateMachine.upTo(SIXTH, 5), policy))
                .isEqualTo(isTaken);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void countsTheBytesBetweenTheSnapshotAndWhatItHasApplied(int bytesMore, boolean isTaken)
            throws IOException {
        disk.logBehind(FOURTH, BALLOT, commands(FOURTH, 2, 2));
        disk.snapshot(new SnapshotMetadata(FOURTH, ALONE), DurableStateMachine.upTo(FOURTH, 3));
        var letters = "word-5".length() + "word-6".length() + "new".length();
        var blank = CharterFormat.BYTES;
        var bytesMax = 4L * NodeLimits.ENTRY_BYTES + letters + blank + bytesMore;
        var policy = new SnapshotPolicy(Long.MAX_VALUE, bytesMax, Long.MAX_VALUE);

        assertThat(takesSnapshotAfterTwoMore(DurableStateMachine.upTo(SIXTH, 5), policy))
                .isEqualTo(isTaken);
    }

    @ParameterizedTest
    @CsvSource({"6, true", "7, false"})
    void countsEverythingBeforeItsFirstSnapshot(long entriesMax, boolean isTaken)
            throws IOException {
        disk.log(BALLOT, behindAlone(4));
        var machine = DurableStateMachine.upTo(FOURTH, 3);
        var policy = SnapshotPolicy.everyEntries(entriesMax);

        try (var node = disk.start(runtime, machine, policy)) {
            runtime.pass(LocalGroup.LONG.toNanos());
            assertThat(node.state().log().appliedIndex()).isEqualTo(6);
            assertThat(node.state().log().snapshot().index()).isEqualTo(isTaken ? 6 : 0);
        }
    }

    // ---- Inconsistent state ----

    private void assertRejected(DurableStateMachine machine, String what) throws IOException {
        assertThatThrownBy(() -> disk.start(runtime, machine))
                .isInstanceOf(UncheckedIOException.class)
                .hasCauseInstanceOf(CorruptLogException.class)
                .hasMessageContaining(what)
                .hasMessageContaining("with a new id and an empty state machine");
        assertThat(runtime.lanes()).isZero();
    }

    /// The machine would skip new entries at the indexes that it has already applied.
    @Test
    void rejectsALogThatEndsBeforeWhatItHasApplied() throws IOException {
        disk.log(BALLOT, commands(EntryId.NONE, 1, 2, 2));

        assertRejected(
                DurableStateMachine.upTo(FOURTH, 3),
                "the state machine has applied entry 2/4, but the log ends with entry 2/3");
    }

    @Test
    void rejectsALogThatIsNew() throws IOException {
        assertRejected(
                DurableStateMachine.upTo(FOURTH, 3),
                "the state machine has applied entry 2/4, but the log ends with entry 0/0");
    }

    @Test
    void rejectsALogThatHoldsAnotherEntryThanItHasApplied() throws IOException {
        disk.log(new Ballot(3, null), commands(EntryId.NONE, 1, 2, 2, 3, 3));

        assertRejected(
                DurableStateMachine.upTo(FOURTH, 3),
                "the state machine has applied entry 2/4, but the log holds entry 3/4");
    }

    @Test
    void rejectsASnapshotThatContradictsWhatItHasApplied() throws IOException {
        var base = new EntryId(1, 1);
        disk.logBehind(base, new Ballot(3, null), commands(base, 2, 2));
        disk.snapshot(new SnapshotMetadata(new EntryId(2, 9), THREE), new DurableStateMachine());

        assertRejected(
                DurableStateMachine.upTo(new EntryId(3, 9), 8),
                "has applied entry 3/9, but the latest snapshot ends with entry 2/9");
        assertRejected(
                DurableStateMachine.upTo(new EntryId(3, 4), 3),
                "has applied entry 3/4, but the latest snapshot ends with entry 2/9");
        assertNothingChanged(base);
    }

    /// Without the state machine, the log would have been reset to the snapshot.
    private void assertNothingChanged(EntryId base) throws IOException {
        try (var log = disk.openLog()) {
            assertThat(log.recovery().log().previous()).isEqualTo(base);
            assertThat(log.recovery().log().lastEntry()).isEqualTo(new EntryId(2, 3));
        }
    }

    @Test
    void rejectsASnapshotThatTheLogContradictsBeforeWhatItHasApplied() throws IOException {
        disk.log(new Ballot(3, null), commands(EntryId.NONE, 1, 2, 3, 3, 3));
        disk.snapshot(new SnapshotMetadata(new EntryId(2, 3), THREE), new DurableStateMachine());

        assertRejected(
                DurableStateMachine.upTo(new EntryId(3, 4), 3),
                "snapshot ends with entry 2/3, which the log does not hold");
    }
}
