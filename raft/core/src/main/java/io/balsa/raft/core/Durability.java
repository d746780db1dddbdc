package io.balsa.raft.core;

import static io.balsa.raft.core.Check.check;

import java.util.ArrayDeque;

/// Which part of the log is on disk, while several writes may be in progress.
///
/// Writes are identified by a number, not by their entries: an entry may be written, dropped and
/// written again, and the end of the first write must not be taken for that of the second.
final class Durability {
    private final ArrayDeque<Write> inProgress = new ArrayDeque<>();
    private long lastSequence;
    private long index;
    private Ballot ballot;

    Durability(Ballot ballot, long index) {
        this.ballot = ballot;
        this.index = index;
    }

    /// The present log is on disk up to this index.
    long index() {
        return index;
    }

    Ballot ballot() {
        return ballot;
    }

    /// A write of the present state begins. Returns its number.
    long begin(Ballot ballot, long lastIndex) {
        inProgress.add(new Write(++lastSequence, ballot, lastIndex));
        return lastSequence;
    }

    /// The log was shortened. Entries after `lastIndex`, on disk or being written, are no longer
    /// part of it.
    void truncateAfter(long lastIndex) {
        index = Math.min(index, lastIndex);
        inProgress.forEach(write -> write.lastIndex = Math.min(write.lastIndex, lastIndex));
    }

    void onPersisted(long sequence) {
        check(sequence <= lastSequence, "only what was begun is completed");
        while (!inProgress.isEmpty() && inProgress.getFirst().sequence <= sequence) {
            var write = inProgress.removeFirst();
            index = Math.max(index, write.lastIndex);
            ballot = write.ballot;
        }
    }

    private static final class Write {
        private final long sequence;
        private final Ballot ballot;
        private long lastIndex;

        private Write(long sequence, Ballot ballot, long lastIndex) {
            this.sequence = sequence;
            this.ballot = ballot;
            this.lastIndex = lastIndex;
        }
    }
}
