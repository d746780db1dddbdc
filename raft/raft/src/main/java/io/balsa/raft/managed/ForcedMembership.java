package io.balsa.raft.managed;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Makes a stopped member the only one of its group, after the others are permanently lost.
///
/// It appends a membership that no quorum has agreed to, in a term of its own. That commits the
/// whole log: a member cannot tell which of its last entries were committed, and keeping them loses
/// no acknowledged write in that log. Raft cannot protect this history from the old members, so the
/// caller must first give the member a cluster id that they reject, and
/// [clear][CommitHistory#clear] its history. Clients may have seen commands that this member lacks.
public final class ForcedMembership {
    private final LogStore log;
    private final Membership previous;
    private final EntryId last;

    /// Whether the log ends before the snapshot or conflicts with it, as after a crash during the
    /// installation of that snapshot.
    private final boolean isLogObsolete;

    private ForcedMembership(
            LogStore log, Membership previous, EntryId last, boolean isLogObsolete) {
        this.log = log;
        this.previous = previous;
        this.last = last;
        this.isLogObsolete = isLogObsolete;
    }

    /// Reads a member's data, and changes nothing yet. Empty if it has never been part of a group.
    ///
    /// @throws IOException if the member knows that it has lost data
    public static Optional<ForcedMembership> prepare(OpenData data) throws IOException {
        var log = data.log();
        if (log.recovery().ballot().repairing()) {
            throw new IOException(
                    "cannot force a new cluster: this member has discarded corrupt data, and has"
                            + " not caught up since. Use another member or a backup.");
        }
        var entries = log.recovery().log();
        var snapshot = DataFiles.stores(data).snapshots().latest();
        if (snapshot != null && !contains(entries, snapshot.last())) {
            return Optional.of(
                    new ForcedMembership(
                            log, snapshot.membership().membership(), snapshot.last(), true));
        }
        return Optional.ofNullable(latestMembership(entries, snapshot))
                .map(latest ->
                        new ForcedMembership(log, latest.membership(), entries.lastEntry(), false));
    }

    private static boolean contains(LogSlice entries, EntryId entry) {
        return entry.index() <= entries.lastIndex()
                && entries.termAt(entry.index()) == entry.term();
    }

    private static @Nullable MembershipEntry latestMembership(
            LogSlice entries, @Nullable SnapshotMetadata snapshot) {
        if (!entries.memberships().isEmpty()) {
            return entries.memberships().getLast();
        }
        return snapshot == null ? null : snapshot.membership();
    }

    /// The last entry that the new cluster inherits.
    public EntryId last() {
        return last;
    }

    /// Writes the new membership. The log must be opened again before the member starts.
    ///
    /// @param address the member's peer address, if the previous membership lacks it
    /// @param command the first of the new cluster, which can tell the state machine about the loss
    public void write(MemberId self, String address, ByteBuffer command) throws IOException {
        var retired = previous.members();
        retired.addAll(previous.retired());
        retired.remove(self);
        var addresses =
                new TreeMap<>(Map.of(self, previous.addresses().getOrDefault(self, address)));
        var voters = new TreeSet<>(addresses.keySet());
        var alone =
                new Membership(
                        List.of(voters), new TreeSet<>(), addresses, new TreeSet<>(), retired);
        var term = Math.max(log.recovery().ballot().term(), last.term()) + 1;
        var entry =
                new Entry(
                        new EntryId(term, last.index() + 1),
                        Entry.Kind.MEMBERSHIP,
                        MembershipFormat.encode(alone));
        log.write(
                new LogWrite(
                        new Ballot(term, self),
                        isLogObsolete ? last : null,
                        last.index(),
                        List.of(
                                entry,
                                new Entry(
                                        new EntryId(term, last.index() + 2),
                                        Entry.Kind.COMMAND,
                                        command))));
    }
}
