package io.balsa.raft.node.loop;

import io.balsa.raft.core.Ballot;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.LogSlice;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.log.CorruptLogException;
import io.balsa.raft.log.EntrySizeTable;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.node.RaftSetup;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;

/// The data on a member's disk when it starts, after interrupted work was finished.
///
/// To install a snapshot, a member first makes it the newest one and then resets the log. If a
/// crash came between the two, the log does not contain the snapshot's last entry. Then the second
/// step is done now.
///
/// The log may even have entries of a later term than the snapshot's last entry: a leader of that
/// term wrote them only here, and the snapshot's entry was committed later, by a leader of an even
/// later term (§5.4.2, Figure 8). Data that no crash can explain is refused before anything is
/// changed.
///
/// @param sizes the payload sizes in the log
public record RestoredState(PersistedState state, EntrySizeTable sizes) {
    /// Reads the data in the world of `setup`, and asks the state machine what it has applied.
    ///
    /// @throws UncheckedIOException when these do not fit together, or a disk fails
    public static RestoredState of(RaftSetup<?> setup) {
        var environment = setup.environment();
        try {
            return of(environment.store(), environment.snapshots(), setup.machine().applied());
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /// @param applied the last entry that a state machine with its own files has applied
    /// @throws CorruptLogException when something is missing or contradicts the rest; nothing is
    ///   changed then
    static RestoredState of(LogStore store, @Nullable SnapshotStore snapshots, EntryId applied)
            throws IOException {
        var recovery = store.recovery();
        var ballot = recovery.ballot();
        var log = recovery.log();
        var newest = snapshots == null ? null : snapshots.newest();
        var last = newest == null ? EntryId.NONE : newest.last();
        new Found(ballot, log, last, applied).check();
        if (!Found.holds(log, last)) {
            ballot = atLeast(last.term(), ballot);
            store.write(LogWrite.reset(ballot, last));
            recovery.sizes().reset(last.index());
            log = LogSlice.empty(last);
        }
        return new RestoredState(
                new PersistedState(ballot, log, newest, applied), recovery.sizes());
    }

    /// The ballot may be older than the snapshot's term.
    private static Ballot atLeast(long term, Ballot ballot) {
        return ballot.term() >= term
                ? ballot
                : new Ballot(term, null, ballot.unproven(), ballot.lost());
    }

    /// What there is on disk, and what must fit together of it, wherever the member was stopped.
    /// Each part is sound by itself; what does not fit was lost, or was put back from an older copy
    /// or from another member.
    ///
    /// Three entries are known to be committed: the one that the log begins behind, the last one of
    /// the newest snapshot, and the last one that a machine with a disk of its own has applied.
    /// They belong to one history, so terms do not fall from one to the next (Log Matching, §5.3).
    ///
    /// @param snapshot the last entry of the newest one, [EntryId#NONE] when there is none
    /// @param applied the last one that the machine has, [EntryId#NONE] when that is in memory
    private record Found(Ballot ballot, LogSlice log, EntryId snapshot, EntryId applied) {
        private static final String REMEDY =
                ": put back the files that belong together, or let the member begin anew under a"
                        + " new id";
        private static final String MACHINE_REMEDY = REMEDY + " and with an empty state machine";

        /// @throws CorruptLogException when no crash can explain this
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
                        ("the ballot is of term %d, and no election can have led there: somebody"
                                        + " who is no member made this one enter it. Give all"
                                        + " members TLS or a shared secret, and replace this one"
                                        + " by a member with a new id")
                                .formatted(ballot.term()));
            }
            var last = log.lastEntry();
            if (last.term() > ballot.term()) {
                throw damage(
                        "the ballot is of term %d, and the log ends with entry %s"
                                .formatted(ballot.term(), last),
                        REMEDY);
            }
        }

        private void checkBase() throws CorruptLogException {
            var base = log.previous();
            if (base.index() > snapshot.index()) {
                throw new CorruptLogException(
                        ("the log begins behind entry %s, and no snapshot goes up to there: put"
                                        + " the snapshots back, or let the member begin anew under"
                                        + " a new id")
                                .formatted(base));
            }
            if (contradict(base, snapshot)) {
                throw damage(
                        ("the log begins behind entry %s, and the newest snapshot ends with entry"
                                        + " %s: they cannot both have been committed")
                                .formatted(base, snapshot),
                        REMEDY);
            }
        }

        /// Entries in the snapshot need not be in the log: the state machine is restored from it.
        private void checkCovered() throws CorruptLogException {
            if (contradict(applied, snapshot)) {
                throw damage(
                        ("the state machine has applied entry %s, and the newest snapshot ends with"
                                        + " entry %s: they cannot both have been committed")
                                .formatted(applied, snapshot),
                        MACHINE_REMEDY);
            }
        }

        /// A member applies only what is in its own log, on disk, and the log keeps that until a
        /// snapshot holds it.
        private void checkInLog() throws CorruptLogException {
            if (!holds(log, applied)) {
                var there = applied.index() > log.lastIndex() ? "ends with" : "holds";
                throw damage(
                        "the state machine has applied entry %s, and the log %s entry %s"
                                .formatted(applied, there, lastUpTo(applied.index())),
                        MACHINE_REMEDY);
            }
            if (!holds(log, snapshot)) {
                throw damage(
                        ("the state machine has applied entry %s, which the log holds, and the"
                                        + " newest snapshot ends with entry %s, which the log does"
                                        + " not hold")
                                .formatted(applied, snapshot),
                        MACHINE_REMEDY);
            }
        }

        private EntryId lastUpTo(long index) {
            return index > log.lastIndex()
                    ? log.lastEntry()
                    : new EntryId(log.termAt(index), index);
        }

        /// Is `entry` in the log, or the one before it? It must not be earlier.
        private static boolean holds(LogSlice log, EntryId entry) {
            return entry.index() <= log.lastIndex() && log.termAt(entry.index()) == entry.term();
        }

        /// Is it impossible that both entries were committed? The first one must not be later than
        /// the second.
        private static boolean contradict(EntryId earlier, EntryId later) {
            return earlier.index() == later.index()
                    ? earlier.term() != later.term()
                    : earlier.term() > later.term();
        }

        private static CorruptLogException damage(String what, String remedy) {
            return new CorruptLogException(what + remedy);
        }
    }
}
