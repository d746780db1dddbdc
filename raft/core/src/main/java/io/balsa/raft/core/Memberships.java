package io.balsa.raft.core;

import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The memberships in the log. The last one is in effect, whether or not it is committed (§6).
final class Memberships {
    private final List<MembershipEntry> entries;

    Memberships(List<MembershipEntry> entries) {
        this.entries = new ArrayList<>(entries);
    }

    /// The memberships in a log, and the one before its beginning, which is in the snapshot.
    static Memberships of(LogSlice log, @Nullable SnapshotMetadata snapshot) {
        var all = new ArrayList<MembershipEntry>();
        if (snapshot != null && snapshot.membership().index() <= log.previous().index()) {
            all.add(snapshot.membership());
        }
        all.addAll(log.memberships());
        return new Memberships(all);
    }

    /// The membership in effect.
    MembershipEntry effective() {
        return entries.isEmpty() ? MembershipEntry.NONE : entries.getLast();
    }

    /// The last membership that can no longer be truncated. A leader appends one only after the
    /// previous one is committed. So all but the last are committed, even if a member that has just
    /// started does not know the commit index.
    MembershipEntry committed(long commit) {
        var count = entries.size();
        if (count > 0 && entries.getLast().index() <= commit) {
            return entries.getLast();
        }
        return count > 1 ? entries.get(count - 2) : MembershipEntry.NONE;
    }

    /// The addresses of all members, and of former members in this log, unless another member has
    /// the same address now.
    SortedMap<MemberId, String> addresses() {
        var addresses = new TreeMap<MemberId, String>();
        for (var entry : entries) {
            var current = entry.membership().addresses();
            addresses.values().removeAll(current.values());
            addresses.putAll(current);
        }
        return addresses;
    }

    void append(MembershipEntry entry) {
        entries.add(entry);
    }

    /// Appends those of `more` from `firstIndex` on.
    void append(List<MembershipEntry> more, long firstIndex) {
        for (var entry : more) {
            if (entry.index() >= firstIndex) {
                entries.add(entry);
            }
        }
    }

    void truncateAfter(long index) {
        entries.removeIf(entry -> entry.index() > index);
    }

    /// The log now begins after `index`. Of earlier memberships, only the last one is kept.
    void forgetBefore(long index) {
        while (entries.size() > 1 && entries.get(1).index() <= index) {
            entries.removeFirst();
        }
    }

    /// The log was replaced, and `base` is in effect.
    void reset(MembershipEntry base) {
        entries.clear();
        entries.add(base);
    }

    List<MembershipEntry> between(long previousIndex, long lastIndex) {
        if (entries.isEmpty() || entries.getLast().index() <= previousIndex) {
            return List.of();
        }
        return entries.stream()
                .filter(entry -> entry.index() > previousIndex && entry.index() <= lastIndex)
                .toList();
    }
}
