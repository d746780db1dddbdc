package io.balsa.raft.managed;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.data.Damage;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.PeerData;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.log.repair.LogLender;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.RecoveryRules;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.recovery.GuardedLog;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The log and the snapshots of a member, from before its start on. It repairs them as a
/// `RaftMember` does, but leaves it to the application when to do so, and how to reach the others.
/// Blocks on the disk. Not thread-safe.
///
/// 1. [#inspect] the data. If there is no damage, [#release] it to a [ManagedMember].
/// 2. Otherwise ask the other members what they have, and get a [#remedy].
/// 3. [#quarantine] or [#restore] the data, and inspect it again.
///
/// Meanwhile, and while the member runs, it lends what is intact to damaged members.
public final class MemberData implements Closeable {
    private final StoredMember stored;

    /// Null until the data is released.
    private @Nullable Released released;

    private record Released(SnapshotStore snapshots, LiveHistory history) {}

    /// What [#inspect] has found.
    ///
    /// @param membership the latest that can be read; empty if there is none
    /// @param damage null if the log and the snapshot are intact
    public record Content(Membership membership, @Nullable Damage damage) {}

    /// Opens nothing yet.
    public MemberData(StoredLog log, Disk snapshots, CommitHistory history) {
        stored = new StoredMember(DataFiles.files(log), snapshots, history.record);
    }

    /// Verifies the log and the snapshot. Quarantines nothing.
    ///
    /// @param hasState whether the application's own files show that the member has had a log
    /// @throws io.balsa.raft.spi.CorruptLogException if the log is marked unusable
    public Content inspect(boolean hasState) throws IOException {
        var found = stored.inspect(hasState);
        return new Content(found.membership(), found.damage());
    }

    /// The data as it is, which stays this object's.
    ///
    /// @throws IOException if it is corrupt
    public OpenData open() throws IOException {
        return stored.stores();
    }

    /// Hands the data over to a member, after [#inspect] has found no damage.
    public OpenData release() throws IOException {
        var stores = stored.release();
        try {
            var log = new GuardedLog(stores.log(), stored.record());
            released = new Released(stores.snapshots(), new LiveHistory(log));
            return new MemberStores(log, stores.snapshots(), stores.repairs());
        } catch (IOException failure) {
            stores.close();
            throw failure;
        }
    }

    /// The history of the data that was [released][#release].
    public LiveHistory liveHistory() {
        return released().history;
    }

    private Released released() {
        if (released == null) {
            throw new IllegalStateException("the data has not been released to a member");
        }
        return released;
    }

    // ---- Repairing it ----

    /// Decides what a damaged member does. Nothing is given up before its replacement is known to
    /// exist. A pure function.
    ///
    /// @param content with damage
    /// @param committed see [CommitHistory#committed]
    /// @param hasContacts whether its configuration names other members
    /// @param peers the responses so far
    public static Remedy remedy(
            MemberId self,
            Content content,
            EntryId committed,
            boolean hasContacts,
            List<PeerData> peers) {
        var damage = requireNonNull(content.damage, "intact data needs no remedy");
        return new RecoveryRules(self, content.membership.voters(), committed, hasContacts, damage)
                .decide(peers);
    }

    /// Executes a [Remedy.Quarantine]. The member then votes for no candidate that may lack what it
    /// had.
    public void quarantine(Damage damage) throws IOException {
        stored.quarantine(damage);
    }

    /// Begins a [Remedy.Restore]. The next [#inspect] or [#close] ends that, complete or not.
    public LogRepair restore(Remedy.Plan plan) throws IOException {
        return stored.restore(plan);
    }

    /// Deletes the quarantined files if the running member has recovered, and its disk is nearly
    /// full. Otherwise its next start does. Call it periodically.
    public void makeRoom(RaftNode<?> member) {
        if (member.diskSpace().isNearlyFull() && member.state().logTrust() == LogTrust.PROVEN) {
            stored.deleteQuarantined();
        }
    }

    // ---- Lending it ----

    /// Whether this kind of log can be read in parts. Thread-safe.
    public boolean canLend() {
        return stored.lender() != null;
    }

    /// What the running member can lend. A damaged member has that in [Damage#intact].
    public Inventory inventory(RaftState state) throws IOException {
        return lender().describe(state.lastEntry(), released().snapshots);
    }

    /// The response to another member's [LogRepair.ForEntries].
    public List<Entry> lendEntries(EntryId first, long lastIndex) throws IOException {
        return lender().entries(first, lastIndex);
    }

    /// The response to another member's [LogRepair.ForSnapshot].
    public ByteBuffer lendSnapshot(long position) throws IOException {
        return stored.lendSnapshot(position, released == null ? null : released.snapshots);
    }

    private LogLender lender() throws IOException {
        var lender = stored.lender();
        if (lender == null) {
            throw new IOException("this kind of log cannot be read in parts");
        }
        return lender;
    }

    /// Closes what has not been released. It can be inspected again.
    @Override
    public void close() {
        stored.close();
    }
}
