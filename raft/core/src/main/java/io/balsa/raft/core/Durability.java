package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.Ballot;

import java.util.ArrayDeque;

/// Tracks which prefix of the log is durable while several writes may be in flight.
///
/// Writes are identified by sequence number, not by their entries: an entry may be written,
/// truncated and written again, and the completion of the first write must not be mistaken for that
/// of the second.
final class Durability {
    private final ArrayDeque<Write> inProgress = new ArrayDeque<>();
    private long lastSequence;
    private long index;
    private Ballot ballot;

    Durability(Ballot ballot, long index) {
        this.ballot = ballot;
        this.index = index;
    }

    /// The current log is durable up to this index.
    long index() {
        return index;
    }

    Ballot ballot() {
        return ballot;
    }

    /// Of the ballots that a crash could leave on the disk, an unproven one if there is any.
    Ballot leastProvenBallot() {
        for (var write : inProgress) {
            if (write.ballot.unproven()) {
                return write.ballot;
            }
        }
        return ballot;
    }

    /// Whether a write is in progress.
    boolean isBusy() {
        return !inProgress.isEmpty();
    }

    /// Registers a write of the current state, and returns its sequence number.
    long begin(Ballot ballot, long lastIndex) {
        inProgress.add(new Write(++lastSequence, ballot, lastIndex));
        return lastSequence;
    }

    /// The log was truncated: entries after `lastIndex`, durable or in flight, are no longer part
    /// of it.
    void truncateAfter(long lastIndex) {
        index = Math.min(index, lastIndex);
        inProgress.forEach(write -> write.lastIndex = Math.min(write.lastIndex, lastIndex));
    }

    void onPersisted(long sequence) {
        check(sequence <= lastSequence, "only a write that was started can complete");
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
