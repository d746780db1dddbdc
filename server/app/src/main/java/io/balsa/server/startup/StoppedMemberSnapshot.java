package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotWriter;
import io.balsa.server.startup.directory.Subdirectories;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Saves the state of a stopped member: its latest snapshot plus the rest of its log.
///
/// The last entries may never have been committed. If the other members are permanently lost there
/// is no way to tell, and keeping them loses no acknowledged write.
public final class StoppedMemberSnapshot {
    private static final int BATCH_BYTES = 8 << 20;

    private final KvStore store;
    private EntryId last = EntryId.NONE;

    private StoppedMemberSnapshot(KvStore store) {
        this.store = store;
    }

    /// Writes the data of a member in the format of `balsa snapshot save`. Its revision files are
    /// read in place and not changed.
    ///
    /// @param data the data directory that holds `stores`
    /// @param scratch a directory for the revisions that are only in the log
    /// @throws IOException if the data is missing, corrupt or unreadable
    public static void write(
            Path data, MemberStores stores, Path scratch, OutputStream out, Progress progress)
            throws IOException {
        var cluster = DataDirectory.ownerOf(data).orElseThrow().cluster();
        try (var parts = new OpenResources()) {
            var member = new StoppedMemberSnapshot(temporaryStore(data, scratch, parts));
            member.read(stores, progress);
            if (member.last.equals(EntryId.NONE)) {
                throw new IOException("the member has no data: neither a snapshot nor a log");
            }
            new SnapshotWriter(member.store.content(), cluster, member.last, progress).writeTo(out);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static KvStore temporaryStore(Path data, Path parent, OpenResources parts)
            throws IOException {
        var directory = Files.createTempDirectory(parent, "balsa-store-");
        Closeable deletion = () -> FileDisk.deleteDirectory(directory);
        parts.add(deletion);
        var files = FileDisk.open(data.resolve(Subdirectories.REVISIONS));
        var overlay = new OverlayDisk(files, FileDisk.open(directory));
        return parts.add(new KvStore(overlay, StoreOptions.DEFAULT));
    }

    private void read(MemberStores stores, Progress progress) throws IOException {
        progress.report("reading the index for", 0);
        stores.verify();
        try (var latest = stores.snapshots().open()) {
            if (latest != null) {
                store.restore(latest.stream());
                last = latest.metadata().last();
            }
        }
        var start = last.index();
        var end = stores.log().recovery().log().lastIndex();
        while (last.index() < end) {
            for (var entry : stores.log().read(last.index() + 1, end, BATCH_BYTES)) {
                apply(entry);
            }
            store.upkeep().sync();
            progress.report(
                    "replaying the log for", (double) (last.index() - start) / (end - start));
        }
    }

    private void apply(Entry entry) {
        if (entry.kind() == Entry.Kind.COMMAND) {
            var _ = store.apply(entry.id(), entry.payload());
            while (store.freeSome()) {
                // A running member does this between commands.
            }
        }
        last = entry.id();
    }
}
