package io.balsa.server.kernel.lifecycle;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.Identity;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.LogWrite;
import io.balsa.server.kernel.lifecycle.Holdings.Damage;
import io.balsa.server.kernel.lifecycle.Holdings.Damage.Kind;
import io.balsa.server.kernel.lifecycle.Holdings.Stopped;
import io.balsa.server.kernel.lifecycle.Supervisor.Platform;
import io.balsa.server.kernel.lifecycle.Supervisor.Storage;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.ForcedMembership;
import io.balsa.server.kernel.request.NotAMember;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The data directory of a member that has not started yet: what it holds, and the ways to change
/// that. Not thread-safe.
final class Opened {
    private static final Logger LOG = LoggerFactory.getLogger(Opened.class);

    private static final int COPY_BYTES = 1 << 20;

    private final Storage storage;
    private final RecoveryFiles files;

    /// What has been quarantined, one sentence each.
    private final List<String> repairs = new ArrayList<>();

    /// Whether the member has started before it had recovered, so that quarantined files were kept.
    private boolean mayHaveQuarantined;

    /// Null unless they are open, and still belong to this object.
    private @Nullable MemberStores stores;

    /// Null if this kind of log cannot be read in parts.
    final @Nullable LogRepair logRepair;

    Opened(Storage storage, Address address) throws IOException {
        this.logRepair =
                storage.log() instanceof SegmentFiles segments
                        ? new LogRepair(segments, storage.snapshots(), address)
                        : null;
        this.storage = storage;
        this.files = new RecoveryFiles(storage.recovery());
    }

    RecoveryFiles files() {
        return files;
    }

    /// Verifies the log and the snapshot. Quarantines nothing.
    Stopped read(Identity identity) throws IOException {
        close();
        var committed = files.committed();
        if (!storage.log().exists() && (committed.index() > 0 || hasSnapshots() || hasValues())) {
            return damaged(
                    identity, hasSnapshots() ? Kind.SHORT : Kind.CORRUPT, "The log is missing.");
        }
        try {
            var intact = MemberStores.openIntact(storage.log(), storage.snapshots());
            stores = intact;
            intact.repairs().forEach(LOG::warn);
            var last = intact.lastEntry();
            var ballot = intact.log().recovery().ballot();
            var damage =
                    last.index() < committed.index() && !ballot.repairing()
                            ? damage(
                                    Kind.SHORT,
                                    "The log ends at entry %d, but this member had entry %d."
                                            .formatted(last.index(), committed.index()),
                                    Ballot.UNKNOWN)
                            : null;
            var snapshot = intact.snapshots().latest();
            if (snapshot != null
                    && snapshot.last().index() > committed.index()
                    && !ballot.repairing()) {
                files.raiseCommitted(snapshot.last());
            }
            var isBlank =
                    last.index() == 0
                            && NotAMember.isOfBootstrap(ballot, identity.member())
                            && damage == null;
            return stopped(identity, intact.membership(), isBlank, damage);
        } catch (CorruptLogException corrupt) {
            if (corrupt.isUnusable()) {
                throw corrupt;
            }
            return damaged(identity, Kind.CORRUPT, corrupt.corruption());
        } catch (CorruptSnapshotException corrupt) {
            return damaged(identity, Kind.CORRUPT, corrupt.corruption());
        }
    }

    private boolean hasSnapshots() throws IOException {
        return storage.snapshots().list().stream().anyMatch(name -> name.endsWith(".snapshot"));
    }

    private boolean hasValues() throws IOException {
        return storage.revisions().list().stream()
                .anyMatch(name -> name.matches(".*\\.(rev|received|kept|tail)"));
    }

    private Stopped damaged(Identity identity, Kind kind, String what) throws IOException {
        var remains = MemberStores.remains(storage.log(), storage.snapshots());
        var isShort = remains.last().index() < files.committed().index();
        var damage =
                damage(
                        remains.hasAllEntries() && !isShort ? Kind.REPLAYABLE : kind,
                        what.endsWith(".") ? what : what + ".",
                        isShort ? Ballot.UNKNOWN : remains.last());
        return stopped(identity, remains.membership(), false, damage);
    }

    private Damage damage(Kind kind, String what, EntryId last) throws IOException {
        return logRepair == null
                ? new Damage(kind, what, last, null, false)
                : new Damage(
                        kind,
                        what,
                        last,
                        logRepair.describeDamaged(),
                        !last.equals(Ballot.UNKNOWN) && logRepair.hasBallot());
    }

    private Stopped stopped(
            Identity identity, Membership membership, boolean isBlank, @Nullable Damage damage)
            throws IOException {
        var description =
                files.history(identity)
                        .addAllPredecessors(files.predecessors())
                        .setOrigin(files.origin());
        membership
                .addresses()
                .forEach((id, at) ->
                        description.addMembersBuilder().setId(id.value()).setPeerAddress(at));
        return new Stopped(
                identity,
                membership,
                description.build(),
                isBlank,
                damage,
                files.superseded(),
                files.wasForced(),
                files.isJustRestored());
    }

    /// Quarantines what is corrupt. If entries are lost, the ballot records that before the
    /// evidence goes, so that the member votes for no candidate that may lack them.
    void repair(Damage damage) throws IOException {
        close();
        if (damage.kind() != Kind.REPLAYABLE) {
            keepValues();
            Upkeep.keepBeyond(checkpoint(), storage.revisions());
        }
        var repaired = open(true);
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

    /// Call it before it takes another member's snapshot, which may be older than its files.
    void keepValues() throws IOException {
        if (!MemberStores.hasIntactSnapshot(storage.snapshots())) {
            Upkeep.keepWithoutCheckpoint(storage.revisions());
        }
    }

    /// The stores must be closed.
    private Checkpoint checkpoint() throws IOException {
        if (!MemberStores.hasIntactSnapshot(storage.snapshots())) {
            return Checkpoint.NONE;
        }
        try (var snapshots = DiskSnapshots.open(storage.snapshots());
                var latest = requireNonNull(snapshots.open())) {
            return StateRestoration.checkpointOf(latest.stream());
        }
    }

    private MemberStores open(boolean isRepairing) throws IOException {
        stores = MemberStores.open(storage.log(), storage.snapshots(), isRepairing);
        return stores;
    }

    /// Makes the member the only one of a new cluster, and returns its identity there. Operators
    /// forget to remove the setting, so a file records that it has been applied. That is written
    /// last, and the steps before it can be repeated.
    Identity force(Intent intent, Stopped disk, Platform platform) throws IOException {
        var self = disk.identity();
        if (disk.damage() != null) {
            keepLaterRevisions();
        }
        var opened = stores != null ? stores : open(false);
        var forced = ForcedMembership.prepare(opened.log(), opened.snapshots()).orElse(null);
        if (forced == null) {
            LOG.info("cluster.force_new (--force-new-cluster) has no effect: there is no data");
            files.setForced(true);
            return self;
        }
        var cluster = intent.successorOf(self.cluster());
        files.addPredecessor(self.cluster());
        platform.moveTo(cluster);
        forced.write(self.member(), intent.address().toString());
        files.forgetCommitted();
        files.setMilestones(List.of());
        files.storeGenerations(Generations.NONE);
        files.setSuperseded("");
        files.confirmRestore();
        files.setForced(true);
        LOG.warn(
                "forced a new cluster {} with only this member, and its log up to entry {}. Writes"
                        + " that only the other members had are lost. They are now rejected: add"
                        + " them again with empty data directories",
                Long.toHexString(cluster),
                forced.last());
        return new Identity(cluster, self.member());
    }

    /// The start cuts the revision files back to the snapshot, and a short log cannot replay the
    /// rest. This must precede [#open], which replaces a missing log and may so hide the damage.
    private void keepLaterRevisions() throws IOException {
        close();
        for (var name : checkpoint().filesBeyond(storage.revisions())) {
            if (!storage.recovery().exists(name)) {
                copyToRecovery(name);
            }
            LOG.warn(
                    "kept recovery/{}, which may have writes that the log lacks. To read it, move"
                            + " it to DIR/revisions/ in a new DIR, and run 'balsa data salvage' on"
                            + " that. Otherwise delete it",
                    name);
        }
    }

    private void copyToRecovery(String name) throws IOException {
        var unfinished = name + ".new";
        try (var source = storage.revisions().open(name);
                var target = storage.recovery().grow(unfinished)) {
            target.truncate(0);
            var buffer = ByteBuffer.allocate(COPY_BYTES);
            while (target.size() < source.size()) {
                source.read(target.size(), buffer.clear());
                target.append(buffer.flip());
            }
            target.sync();
        }
        storage.recovery().rename(unfinished, name);
    }

    /// Hands the stores over to the member, with a [GuardedLog].
    MemberStores release() throws IOException {
        var open = requireNonNull(stores);
        if (open.log().recovery().ballot().repairing()) {
            files.forgetCommitted(); // The ballot has the loss.
        }
        mayHaveQuarantined = open.log().recovery().ballot().unproven();
        var log = new GuardedLog(open.log(), files);
        stores = null;
        repairs.addAll(open.repairs());
        return new MemberStores(log, open.snapshots(), List.copyOf(repairs));
    }

    /// Does now what the next start would do. Only for a running member that has recovered.
    void deleteQuarantined() {
        try {
            if (mayHaveQuarantined) {
                storage.log().deleteQuarantined();
                QuarantinedFiles.delete(storage.snapshots());
                mayHaveQuarantined = false;
            }
        } catch (IOException failure) {
            LOG.debug("cannot delete the quarantined files yet", failure);
        }
    }

    void close() {
        try (var _ = stores) {
            stores = null;
            if (logRepair != null) {
                logRepair.close();
            }
        } catch (IOException failure) {
            LOG.warn("could not close the log or the snapshots: {}", failure.getMessage());
        }
    }
}
