package io.balsa.raft.log.repair;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.balsa.base.Disk;
import io.balsa.raft.core.Charter;
import io.balsa.raft.data.CorruptSnapshotException;
import io.balsa.raft.data.Damage;
import io.balsa.raft.data.Damage.Kind;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The log and the snapshots of a member that has not started yet: finds their [Damage], and takes
/// the steps that the [RecoveryRules] decide on. Blocks on the disk. Not thread-safe.
public final class StoredMember implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(StoredMember.class);

    private final LogFiles log;
    private final Disk snapshots;
    private final CommitRecord record;
    private final @Nullable LogLender lender;

    /// What has been quarantined, one sentence each.
    private final List<String> repairs = new ArrayList<>();

    /// Whether the member has started before it had recovered, so that quarantined files were kept.
    private boolean mayHaveQuarantined;

    /// Null unless they are open, and still belong to this object.
    private @Nullable MemberStores stores;

    /// Null unless the log is being restored.
    private @Nullable PlannedRepair repair;

    /// What [#inspect] has found.
    ///
    /// @param membership the latest that can be read; empty if there is none
    /// @param damage null if the log and the snapshot are intact
    public record Content(Membership membership, @Nullable Damage damage) {}

    public StoredMember(LogFiles log, Disk snapshots, CommitRecord record) {
        this.log = log;
        this.snapshots = snapshots;
        this.record = record;
        var parts = log.parts();
        lender = parts == null ? null : new LogLender(parts);
    }

    public CommitRecord record() {
        return record;
    }

    /// Null if this kind of log cannot be read in parts.
    public @Nullable LogLender lender() {
        return lender;
    }

    /// Verifies the log and the snapshot, and leaves them open if they can be. Quarantines nothing.
    ///
    /// @param hasState whether the application's own files show that the member has had a log
    /// @throws CorruptLogException if the log is marked unusable
    public Content inspect(boolean hasState) throws IOException {
        close();
        var committed = record.committed();
        if (!log.exists() && (committed.index() > 0 || hasSnapshots() || hasState)) {
            return damaged(hasSnapshots() ? Kind.SHORT : Kind.CORRUPT, "The log is missing.");
        }
        try {
            var intact = MemberStores.openIntact(log, snapshots);
            stores = intact;
            intact.repairs().forEach(LOG::warn);
            if (intact.log().recovery().ballot().repairing()) {
                return new Content(intact.membership(), null);
            }
            var snapshot = intact.snapshots().latest();
            if (snapshot != null && snapshot.last().index() > committed.index()) {
                record.raise(snapshot.last());
            }
            var lastIndex = intact.lastEntry().index();
            if (lastIndex >= committed.index()) {
                return new Content(intact.membership(), null);
            }
            var what =
                    "The log ends at entry %d, but this member had entry %d."
                            .formatted(lastIndex, committed.index());
            return new Content(intact.membership(), damage(Kind.SHORT, what, Ballot.UNKNOWN));
        } catch (CorruptLogException corrupt) {
            if (corrupt.isUnusable()) {
                throw corrupt;
            }
            return damaged(Kind.CORRUPT, corrupt.corruption());
        } catch (CorruptSnapshotException corrupt) {
            return damaged(Kind.CORRUPT, corrupt.corruption());
        }
    }

    private boolean hasSnapshots() throws IOException {
        return snapshots.list().stream().anyMatch(name -> name.endsWith(".snapshot"));
    }

    private Content damaged(Kind kind, String what) throws IOException {
        var remains = MemberStores.remains(log, snapshots);
        var isShort = remains.last().index() < record.committed().index();
        var damage =
                damage(
                        remains.hasAllEntries() && !isShort ? Kind.REPLAYABLE : kind,
                        what.endsWith(".") ? what : what + ".",
                        isShort ? Ballot.UNKNOWN : remains.last());
        return new Content(remains.membership(), damage);
    }

    private Damage damage(Kind kind, String what, EntryId last) throws IOException {
        var parts = log.parts();
        return parts == null || lender == null
                ? new Damage(kind, what, last, null, false)
                : new Damage(
                        kind,
                        what,
                        last,
                        lender.describeDamaged(snapshots),
                        !last.equals(Ballot.UNKNOWN) && parts.hasBallot());
    }

    /// The identity of a damaged member's group, from its snapshot or the entry of its first
    /// leader; [Charter#NO_IDENTITY] if neither shows one.
    public long identity(Damage damage) {
        var intact = damage.intact();
        if (intact == null || lender == null) {
            return Charter.NO_IDENTITY;
        } else if (intact.snapshot() != null) {
            return LentSnapshots.metadata(intact.snapshot()).charter().identity();
        }
        var index = Charter.FIRST_LEADERS_INDEX;
        for (var span : intact.spans().reversed()) {
            if (span.first() == index) {
                try {
                    var first = lender.entries(new EntryId(span.term(), index), index).getFirst();
                    return requireNonNullElse(CharterFormat.proposedBy(first), Charter.NONE)
                            .identity();
                } catch (IOException unreadable) {
                    LOG.debug("cannot read the first leader's entry", unreadable);
                }
            }
        }
        return Charter.NO_IDENTITY;
    }

    /// Quarantines what is corrupt. If entries are lost, the ballot records that before the
    /// evidence goes, so that the member votes for no candidate that may lack them.
    public void quarantine(Damage damage) throws IOException {
        close();
        var repaired = MemberStores.open(log, snapshots, true);
        stores = repaired;
        repaired.repairs().forEach(LOG::warn);
        repairs.addAll(repaired.repairs());
        var recovered = repaired.log().recovery();
        if (damage.last().equals(Ballot.UNKNOWN)
                && !Ballot.UNKNOWN.equals(recovered.ballot().lost())) {
            LOG.warn("{} The other members will resend the data.", damage.what());
            var ballot = recovered.ballot().withCorruption(Ballot.UNKNOWN);
            repaired.log().write(new LogWrite(ballot, recovered.log().lastIndex(), List.of()));
        }
    }

    /// Begins to restore the log. The next [#inspect] or [#close] ends that, complete or not.
    public PlannedRepair restore(Remedy.Plan plan) throws IOException {
        close();
        repair =
                PlannedRepair.begin(
                        (LogPlan) plan,
                        requireNonNull(log.parts()),
                        snapshots,
                        requireNonNull(lender));
        return repair;
    }

    /// See [LogLender#snapshotBytes].
    ///
    /// @param store null unless the member is running
    public ByteBuffer lendSnapshot(long position, @Nullable SnapshotStore store)
            throws IOException {
        if (repair != null && repair.replacesSnapshot()) {
            throw new IOException("its snapshot is being replaced");
        }
        try (var own = store == null ? DiskSnapshots.open(snapshots) : null) {
            return LogLender.snapshotBytes(position, own != null ? own : requireNonNull(store));
        }
    }

    /// The stores as they are, which stay this object's.
    ///
    /// @throws IOException if they are corrupt
    public MemberStores stores() throws IOException {
        if (stores == null) {
            stores = MemberStores.open(log, snapshots, false);
        }
        return stores;
    }

    /// Hands the stores over to the member, after [#inspect] has found no damage.
    public MemberStores release() throws IOException {
        var open = requireNonNull(stores);
        var ballot = open.log().recovery().ballot();
        if (ballot.repairing()) {
            record.forget(); // The ballot has the loss.
        }
        mayHaveQuarantined = ballot.unproven();
        stores = null;
        repairs.addAll(open.repairs());
        return new MemberStores(open.log(), open.snapshots(), List.copyOf(repairs));
    }

    /// Does now what the next start would do. Only for a running member that has recovered.
    public void deleteQuarantined() {
        try {
            if (mayHaveQuarantined) {
                log.deleteQuarantined();
                QuarantinedFiles.delete(snapshots);
                mayHaveQuarantined = false;
            }
        } catch (IOException failure) {
            LOG.debug("cannot delete the quarantined files yet", failure);
        }
    }

    /// Closes what still belongs to this object. It can be inspected again.
    @Override
    public void close() {
        try (var unusedStores = stores;
                var unusedRepair = repair) {
            stores = null;
            repair = null;
        } catch (IOException failure) {
            LOG.warn("could not close the log or the snapshots: {}", failure.getMessage());
        }
    }
}
