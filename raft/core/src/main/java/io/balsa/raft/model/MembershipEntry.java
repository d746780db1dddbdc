package io.balsa.raft.model;

/// A membership with its entry. It takes effect when it is appended (§6), not when it is committed.
///
/// @param id its entry, even if that was purged; changes can be conditional on it
public record MembershipEntry(EntryId id, Membership membership) {
    /// For a group that is not known yet.
    public static final MembershipEntry NONE = new MembershipEntry(EntryId.NONE, Membership.NONE);

    public long index() {
        return id.index();
    }
}
