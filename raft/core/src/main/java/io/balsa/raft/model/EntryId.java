package io.balsa.raft.model;

/// Identifies an entry. Two logs with the same id are identical up to that entry (§5.3, Log
/// Matching). The order is that of elections: first by term, then by index (§5.4.1).
///
/// @param term the term of the leader that created the entry
/// @param index the position in the log, from 1 on
public record EntryId(long term, long index) implements Comparable<EntryId> {
    /// The position before the first entry of a log.
    public static final EntryId NONE = new EntryId(0, 0);

    public EntryId {
        if (term < 0 || index < 0) {
            throw new IllegalArgumentException("invalid entry id " + term + "/" + index);
        }
    }

    @Override
    public int compareTo(EntryId other) {
        var byTerm = Long.compare(term, other.term);
        return byTerm != 0 ? byTerm : Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return term + "/" + index;
    }
}
