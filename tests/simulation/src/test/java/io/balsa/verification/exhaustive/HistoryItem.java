package io.balsa.verification.exhaustive;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import java.util.List;

/// Something that stays true once it has happened.
sealed interface HistoryItem permits SentMessage, HistoryItem.Fact {
    /// A fact about the past that the rules need.
    sealed interface Fact extends HistoryItem {}

    /// A member sent its vote in a term. A candidate's own vote counts as sent with its requests.
    record Voted(MemberId voter, long term, MemberId candidate) implements Fact {}

    record Led(MemberId leader, long term) implements Fact {}

    /// A leader was elected, with a log whose entries have these terms.
    record Elected(MemberId leader, long term, List<Long> log) implements Fact {}

    /// A leader added a new entry to its log. Happens once for each entry.
    record Created(EntryId entry) implements Fact {}

    /// Some log held `entry` directly after an entry of `previousTerm`.
    record Followed(EntryId entry, long previousTerm) implements Fact {}

    /// A member in the term `inTerm` knew that `entry` is committed.
    record Committed(EntryId entry, long inTerm) implements Fact {}

    /// A read was requested when entries up to `committed` were known to be committed.
    record ReadRequested(long committed) implements Fact {}

    /// A read was served with the state after the entry at `index`.
    record ReadServed(long index) implements Fact {}
}
