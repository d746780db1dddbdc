package io.balsa.raft.testkit.checker;

import static java.util.Collections.unmodifiableList;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import java.util.ArrayList;
import java.util.List;

/// The memberships in one member's log. The last one is in effect (§6). Before the first entry
/// there is none.
public final class MembershipHistory {
    private final List<MembershipEntry> entries = new ArrayList<>();
    private Membership before = Membership.NONE;

    MembershipHistory() {}

    /// All memberships, in order.
    public List<MembershipEntry> entries() {
        return unmodifiableList(entries);
    }

    /// The membership in effect.
    public Membership latest() {
        return entries.isEmpty() ? Membership.NONE : entries.getLast().membership();
    }

    /// The membership that was in effect before the member's latest effects.
    public Membership beforeLatestEffects() {
        return before;
    }

    /// The membership before the last one.
    public Membership previous() {
        return entries.size() < 2 ? Membership.NONE : entries.get(entries.size() - 2).membership();
    }

    /// The index of the last membership's entry; 0 if there is none.
    public long latestIndex() {
        return entries.isEmpty() ? 0 : entries.getLast().index();
    }

    /// The entry of the last membership; [EntryId#NONE] if there is none.
    public EntryId latestId() {
        return entries.isEmpty() ? EntryId.NONE : entries.getLast().id();
    }

    void beginEffects() {
        before = latest();
    }

    void begin(List<MembershipEntry> found) {
        entries.clear();
        entries.addAll(found);
        before = latest();
    }

    void replace(List<MembershipEntry> others) {
        entries.clear();
        entries.addAll(others);
    }

    void truncateAfter(long index) {
        entries.removeIf(entry -> entry.index() > index);
    }

    void append(List<MembershipEntry> more) {
        entries.addAll(more);
    }
}
