package io.balsa.raft.node.loop;

import io.balsa.raft.core.PersistedState;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.io.UncheckedIOException;

/// A member's persistent state at startup, after crash recovery.
///
/// To install a snapshot, a member first makes it the latest one and then resets the log. After a
/// crash between the two steps, the log does not contain the snapshot's last entry, and recovery
/// performs the second step. It does the same for a member's own snapshot that was ahead of its
/// log.
///
/// The log may even have entries of a later term than the snapshot's last entry: a leader of that
/// term wrote them only here, and the snapshot's entry was committed later, by a leader of an even
/// later term (§5.4.2, Figure 8). State that no crash can explain is rejected before anything is
/// modified.
///
/// @param sizes the payload sizes in the log
public record RestoredState(PersistedState state, EntrySizeTable sizes) {
    /// Reads the stores of `setup`.
    ///
    /// @throws UncheckedIOException if they are inconsistent, or a disk fails
    public static RestoredState of(RaftSetup<?> setup, EntryId applied) {
        var environment = setup.environment();
        try {
            return of(environment.store(), environment.snapshots(), applied);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /// Where to resume if a state machine has applied this entry, and may run ahead of its log.
    static EntryId resumable(RaftSetup.Environment environment, EntryId applied) {
        var log = environment.store().recovery().log();
        var latest = environment.snapshots().latest();
        var covered = latest == null ? EntryId.NONE : latest.last();
        return applied.index() <= Math.max(covered.index(), log.previous().index())
                        || Found.holds(log, applied)
                ? applied
                : covered;
    }

    /// @param applied the last entry that a durable state machine has applied
    /// @throws CorruptLogException if data is missing or inconsistent; nothing is modified then
    static RestoredState of(LogStore store, SnapshotStore snapshots, EntryId applied)
            throws IOException {
        var recovery = store.recovery();
        var ballot = recovery.ballot();
        var log = recovery.log();
        var latest = snapshots.latest();
        var last = latest == null ? EntryId.NONE : latest.last();
        new Found(ballot, log, last, applied).check();
        if (!Found.holds(log, last)) {
            ballot = atLeast(last.term(), ballot);
            store.write(LogWrite.reset(ballot, last));
            recovery.sizes().reset(last.index());
            log = LogSlice.empty(last);
        }
        return new RestoredState(
                new PersistedState(ballot, log, latest, applied), recovery.sizes());
    }

    /// The ballot may be older than the snapshot's term.
    private static Ballot atLeast(long term, Ballot ballot) {
        return ballot.term() >= term
                ? ballot
                : new Ballot(term, null, ballot.unproven(), ballot.lost());
    }

    /// The state found on disk, and the consistency rules that hold after any crash. Each part is
    /// intact on its own; an inconsistency means that a part was lost, or restored from an older
    /// copy or from another member.
    ///
    /// Three entries are known to be committed: the one before the start of the log, the last one
    /// of the latest snapshot, and the last one that a durable state machine has applied. They
    /// belong to one history, so their terms do not decrease (Log Matching, §5.3).
    ///
    /// @param snapshot the last entry of the latest snapshot; [EntryId#NONE] if there is none
    /// @param applied the state machine's last applied entry; [EntryId#NONE] if it is in memory
    private record Found(Ballot ballot, LogSlice log, EntryId snapshot, EntryId applied) {
        private static final String REMEDY =
                ": restore a consistent set of files, or re-add the member with a new id";
        private static final String MACHINE_REMEDY = REMEDY + " and an empty state machine";

        /// @throws CorruptLogException if no crash can explain this state
        void check() throws CorruptLogException {
            checkBallot();
            checkBase();
            if (applied.index() <= snapshot.index()) {
                checkCovered();
            } else {
                checkInLog();
            }
        }

        /// A ballot is on disk before any entry of its term. With an older ballot, the member could
        /// vote twice in a term.
        private void checkBallot() throws CorruptLogException {
            if (ballot.term() > Ballot.TERM_MAX) {
                throw new CorruptLogException(
                        ("the ballot has term %d, which elections cannot have"
                                        + " reached: a non-member forced this term on the member."
                                        + " Configure TLS or a shared secret on all members, and"
                                        + " replace this member with one that has a new id")
                                .formatted(ballot.term()));
            }
            var last = log.lastEntry();
            if (last.term() > ballot.term()) {
                throw corruption(
                        "the ballot has term %d, but the log ends with entry %s"
                                .formatted(ballot.term(), last),
                        REMEDY);
            }
        }

        private void checkBase() throws CorruptLogException {
            var base = log.previous();
            if (base.index() > snapshot.index()) {
                throw new CorruptLogException(
                        ("the log starts after entry %s, but no snapshot covers"
                                        + " that entry: restore the snapshots, or re-add the member"
                                        + " with a new id")
                                .formatted(base));
            }
            if (contradict(base, snapshot)) {
                throw corruption(
                        ("the log starts after entry %s, but the latest snapshot ends with"
                                        + " entry %s: they cannot both have been committed")
                                .formatted(base, snapshot),
                        REMEDY);
            }
        }

        /// Entries in the snapshot need not be in the log: the state machine is restored from it.
        private void checkCovered() throws CorruptLogException {
            if (contradict(applied, snapshot)) {
                throw corruption(
                        ("the state machine has applied entry %s, but the latest"
                                        + " snapshot ends with entry %s: they cannot both have been"
                                        + " committed")
                                .formatted(applied, snapshot),
                        MACHINE_REMEDY);
            }
        }

        /// Unless it runs ahead, a durable state machine gets only entries that are durable in the
        /// log, which keeps them until a snapshot covers them.
        private void checkInLog() throws CorruptLogException {
            if (!holds(log, applied)) {
                var there = applied.index() > log.lastIndex() ? "ends with" : "holds";
                throw corruption(
                        "the state machine has applied entry %s, but the log %s entry %s"
                                .formatted(applied, there, lastUpTo(applied.index())),
                        MACHINE_REMEDY);
            }
            if (!holds(log, snapshot)) {
                throw corruption(
                        ("the state machine has applied entry %s, which the log"
                                        + " holds, but the latest snapshot ends with entry %s,"
                                        + " which the log does not hold")
                                .formatted(applied, snapshot),
                        MACHINE_REMEDY);
            }
        }

        private EntryId lastUpTo(long index) {
            return index > log.lastIndex()
                    ? log.lastEntry()
                    : new EntryId(log.termAt(index), index);
        }

        /// Whether `entry` is in the log or directly precedes it. It must not be earlier.
        private static boolean holds(LogSlice log, EntryId entry) {
            return entry.index() <= log.lastIndex() && log.termAt(entry.index()) == entry.term();
        }

        /// Whether the two entries cannot both be committed. The first must not be later than the
        /// second.
        private static boolean contradict(EntryId earlier, EntryId later) {
            return earlier.index() == later.index()
                    ? earlier.term() != later.term()
                    : earlier.term() > later.term();
        }

        private static CorruptLogException corruption(String what, String remedy) {
            return new CorruptLogException(what + remedy);
        }
    }
}
