package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.RevisionFilesCheck;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.repair.LogFiles;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.join.OlderCopyCheck;
import io.balsa.server.startup.directory.ForcedCluster;
import io.balsa.server.startup.directory.Subdirectories;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;

/// Opens the log, the snapshots and the store.
public final class StorageOpener {
    private static final Logger LOG = LoggerFactory.getLogger(StorageOpener.class);

    private StorageOpener() {}

    /// The open stores of a member.
    ///
    /// @param cluster the cluster that they belong to
    /// @param store empty; the member restores it from its snapshot and its log
    /// @param claim closed if the member fails to start, which releases a newly initialized data
    ///   directory
    public record Disks(
            long cluster, LogStore log, DiskSnapshots snapshots, KvStore store, Closeable claim) {}

    public static Disks open(ServerConfig config, OpenResources parts) throws StartException {
        var directory = Preflight.check(config, parts);
        var dataPath = config.node().dataDirectory();
        try {
            var store =
                    StoreOpener.open(
                            config, directory.subdirectory(Subdirectories.REVISIONS), parts);
            var stores = stores(config, directory, store);
            var log = parts.add(stores.log());
            var snapshots = parts.add(stores.snapshots());
            stores.repairs().forEach(repair -> LOG.warn("in {}: {}", dataPath, repair));
            var cluster = ClusterId.effective(config);
            PeerCalls.rejectClone(config, cluster, stores);
            return new Disks(cluster, log, snapshots, store, directory.claim());
        } catch (IOException failure) {
            throw StartExceptions.data(dataPath, failure);
        }
    }

    /// Migrates the log first if its kind differs from the configured one.
    private static MemberStores stores(ServerConfig config, DataDirectory directory, KvStore store)
            throws IOException, StartException {
        var logs = LogDirectories.configured(directory, config);
        var snapshots = directory.disk(Subdirectories.SNAPSHOTS);
        var wanted = config.storage().log();
        var present = logs.present(wanted);
        logs.keepOnly(present);
        ForcedCluster.apply(
                config,
                directory,
                () ->
                        MemberStores.open(
                                logs.files(present),
                                snapshots,
                                RevisionFilesCheck.atStartup(store),
                                false));
        if (present != wanted) {
            LOG.info("migrating the Raft log to {} from {}", wanted, present);
            try (var stores = open(config, logs.files(present), snapshots, store)) {
                logs.copy(stores.log(), wanted);
            }
            logs.keepOnly(wanted);
        }
        var stores = open(config, logs.files(wanted), snapshots, store);
        if (!isOlderCopy(config, stores)) {
            return stores;
        }
        try (stores) {
            OlderCopyCheck.recordLoss(stores.log());
        }
        return open(config, logs.files(wanted), snapshots, store);
    }

    /// Opens the log and the snapshots, and quarantines what is corrupt if peers can replace it.
    public static MemberStores open(
            ServerConfig config, LogFiles log, Disk snapshots, KvStore store) throws IOException {
        var files = RevisionFilesCheck.atStartup(store);
        var cluster = config.cluster();
        if (!config.raft().repairsData() || cluster.forcesNew()) {
            return MemberStores.open(log, snapshots, files, false);
        }
        var expectsPeers = cluster.isJoining() || !cluster.peers().isEmpty();
        return MemberStores.openOrRepair(log, snapshots, files, config.node().id(), expectsPeers);
    }

    /// Closes the stores if it fails.
    private static boolean isOlderCopy(ServerConfig config, MemberStores stores)
            throws IOException, StartException {
        try {
            return PeerCalls.findsOlderCopy(config, ClusterId.effective(config), stores);
        } catch (IOException | StartException failure) {
            stores.close();
            throw failure;
        }
    }
}
