package io.balsa.server.startup.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.membership.ForcedMembership;
import io.balsa.server.service.membership.RevisionBump;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Instant;

/// Applies `cluster.force_new`, once for each time that it is switched on.
///
/// Operators forget to remove the setting. If it took effect again, the member would split from the
/// members that were added since. So a file records that it has been seen, until a start without
/// it. The file is written last, and the steps before it can be repeated after a crash.
public final class ForcedCluster {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedCluster.class);

    private static final String MARKER = "FORCED";
    private static final String EXPLANATION =
            "While this file exists, cluster.force_new has no effect.\n";

    private ForcedCluster() {}

    /// Opens a member's log and snapshots without repairing them: no peer could resend the data.
    public interface Stores {
        MemberStores open() throws IOException;
    }

    /// Forces a new cluster, if the configuration newly asks for it.
    public static void apply(ServerConfig config, DataDirectory directory, Stores stores)
            throws IOException {
        var marker = directory.subdirectory(MARKER);
        if (!config.cluster().forcesNew()) {
            if (Files.deleteIfExists(marker)) {
                FileDisk.sync(directory.path());
            }
        } else if (Files.exists(marker)) {
            LOG.warn(
                    "ignoring cluster.force_new (--force-new-cluster), which the last start also"
                            + " had: remove it. To force a new cluster again, delete {}",
                    marker);
        } else {
            try (var opened = stores.open()) {
                force(config, directory, opened);
            }
            var unfinished = directory.subdirectory(MARKER + ".new");
            FileDisk.save(unfinished, marker, out -> out.write(EXPLANATION.getBytes(UTF_8)));
        }
    }

    private static void force(ServerConfig config, DataDirectory directory, MemberStores stores)
            throws IOException {
        var forced = ForcedMembership.prepare(stores.log(), stores.snapshots()).orElse(null);
        if (forced == null) {
            LOG.info("cluster.force_new (--force-new-cluster) has no effect: there is no data yet");
            return;
        }
        // The upper half stands for the cluster's name, which stays.
        var old = DataDirectory.ownerOf(directory.path()).orElseThrow().cluster();
        var cluster = old ^ new SecureRandom().nextLong(1, 1L << Integer.SIZE);
        directory.moveToCluster(cluster);
        forced.write(
                config.node().id(),
                config.node().advertised().toString(),
                RevisionBump.at(Instant.now()));
        LOG.warn(
                "forced a new cluster {} with only this member, and its log up to entry {}. Writes"
                        + " that only the other members had are lost. They are now rejected: add"
                        + " them again with empty data directories",
                Long.toHexString(cluster),
                forced.last());
    }
}
