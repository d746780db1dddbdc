package io.balsa.server.kernel.lifecycle;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.raft.data.Damage;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.managed.ForcedMembership;
import io.balsa.raft.managed.MemberData;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;
import io.balsa.server.kernel.lifecycle.Platform.Storage;
import io.balsa.server.kernel.request.NotAMember;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The data directory of a member that has not started yet: what it holds, and the ways to change
/// that. Not thread-safe.
final class OpenDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(OpenDirectory.class);

    private static final int COPY_BYTES = 1 << 20;

    private final Storage storage;
    private final RecoveryFiles files;

    private final MemberData stored;

    OpenDirectory(Storage storage) throws IOException {
        this.storage = storage;
        files = new RecoveryFiles(storage.recovery());
        stored = new MemberData(storage.log(), storage.snapshots(), files.record());
    }

    MemberData stored() {
        return stored;
    }

    RecoveryFiles files() {
        return files;
    }

    /// Verifies the log and the snapshot. Quarantines nothing.
    Stopped read(Identity identity) throws IOException {
        var content = stored.inspect(hasValues());
        var isBlank = content.damage() == null && isBlank(identity, stored.open());
        return stopped(identity, content.membership(), isBlank, content.damage());
    }

    private static boolean isBlank(Identity identity, OpenData intact) {
        return intact.lastEntry().index() == 0
                && NotAMember.isOfBootstrap(intact.log().recovery().ballot(), identity.member());
    }

    private boolean hasValues() throws IOException {
        return storage.revisions().list().stream()
                .anyMatch(name -> name.matches(".*\\.(rev|received|kept|tail)"));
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

    /// Quarantines what is corrupt, and keeps the revision files that may have the last copy of
    /// values.
    void quarantine(Damage damage) throws IOException {
        close();
        if (damage.kind() != Damage.Kind.REPLAYABLE) {
            keepValues();
            Upkeep.keepBeyond(checkpoint(), storage.revisions());
        }
        stored.quarantine(damage);
    }

    /// Begins to restore the log.
    LogRepair restore(Remedy.Plan plan) throws IOException {
        close();
        if (plan.borrowsSnapshot()) {
            keepValues();
        }
        return stored.restore(plan);
    }

    /// Another member's snapshot may be older than its files.
    private void keepValues() throws IOException {
        if (!hasIntactSnapshot()) {
            Upkeep.keepWithoutCheckpoint(storage.revisions());
        }
    }

    /// The stores must be closed.
    private Checkpoint checkpoint() throws IOException {
        return hasIntactSnapshot()
                ? DataFiles.readSnapshot(storage.snapshots(), StateRestoration::checkpointOf)
                : Checkpoint.NONE;
    }

    private boolean hasIntactSnapshot() throws IOException {
        return DataFiles.intactSnapshot(storage.snapshots()).index() > 0;
    }

    /// Makes the member the only one of a new cluster, and returns its identity there. Operators
    /// forget to remove the setting, so a file records that it has been applied. That is written
    /// last, and the steps before it can be repeated.
    Identity force(Intent intent, Stopped disk, Platform platform) throws IOException {
        var self = disk.identity();
        if (disk.damage() != null) {
            keepLaterRevisions();
        }
        var opened = stored.open();
        if (opened.log().recovery().ballot().repairing()) {
            throw new IOException(
                    "cannot force a new cluster: this member has discarded corrupt data, and has"
                            + " not caught up since. Use another member or a backup. If there is"
                            + " none, 'balsa data salvage' saves what is left");
        }
        var forced = ForcedMembership.prepare(opened).orElse(null);
        if (forced == null) {
            LOG.info("cluster.force_new (--force-new-cluster) has no effect: there is no data");
            files.setForced(true);
            return self;
        }
        var cluster = intent.successorOf(self.cluster());
        files.addPredecessor(self.cluster());
        platform.moveTo(cluster);
        // Clients may have seen writes that this member lacks.
        forced.write(
                self.member(),
                intent.address().toString(),
                CommandFormat.encode(new Command.RequireBump()));
        files.record().clear();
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
    /// rest. This must precede opening it, which replaces a missing log and may so hide the damage.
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

    /// Hands the stores over to the member.
    OpenData release() throws IOException {
        var stores = stored.release();
        if (stores.lastEntry().index() == 0 && !stores.log().recovery().ballot().repairing()) {
            files.noteGenerations(new Generations(Generations.NEW, files.generations().known()));
        }
        return stores;
    }

    void close() {
        stored.close();
    }
}
