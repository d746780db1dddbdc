package io.balsa.server.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.core.Ballot;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/// Restores a snapshot into the data directory of a member of a new cluster.
///
/// Each initial member is restored from the same snapshot, with its own configuration. They then
/// start with the same state, as if the first log entry had created it.
public final class SnapshotRestore {
    private static final EntryId FIRST = new EntryId(1, 1);

    /// Revision bumps stay well below the limit, so that backups of the new cluster can be
    /// restored.
    private static final long SKIPPED_TO_MAX = SnapshotFile.REVISION_MAX / 2;

    private final StoreContent content;
    private final Progress progress;

    /// Prepares to restore a snapshot that is already open, so [Options#checksum] has no effect.
    ///
    /// @throws StartException if an option is out of range
    public SnapshotRestore(StoreContent snapshot, Options options, Progress progress)
            throws StartException {
        check(options, snapshot.revision());
        this.content =
                new AdjustedContent(
                        snapshot, options.skippedRevisions, options.leaseGrace.toMillis());
        this.progress = progress;
    }

    /// How to restore a snapshot.
    ///
    /// @param skippedRevisions 0 keeps revisions and history. Otherwise the revision is bumped by
    ///   this amount and all earlier ones are compacted, so that clients that saw newer data than
    ///   the snapshot notice the restore
    /// @param leaseGrace the minimum remaining TTL of restored leases
    public record Options(long skippedRevisions, Duration leaseGrace, Checksum checksum) {}

    /// A member of the new cluster.
    ///
    /// @param voters the peer addresses of all its members
    public record InitialMember(long cluster, MemberId id, SortedMap<MemberId, String> voters) {}

    /// Creates the configured data directory atomically.
    ///
    /// @return the revision at which the new cluster starts
    /// @throws StartException if the configuration or the directory is unsuitable; the message says
    ///   what to do
    /// @throws IOException if the snapshot cannot be read or the directory cannot be written
    public static long restore(
            Path file, ServerConfig configured, Options options, Progress progress)
            throws StartException, IOException {
        var config = MemberIdentity.asInitialMember(configured);
        try (var snapshot =
                SnapshotFile.open(FileDisk.openReadOnly(file), progress, options.checksum)) {

            check(snapshot, config);
            var restore = new SnapshotRestore(snapshot, options, progress);
            var member =
                    new InitialMember(
                            ClusterId.of(config),
                            config.node().id(),
                            ClusterId.initialMembers(config));
            restore.create(config.node().dataDirectory(), member, config);
            return restore.content.revision();
        }
    }

    private static void check(Options options, long revision) throws StartException {
        var skippedMax = Math.max(0, SKIPPED_TO_MAX - revision);
        if (options.skippedRevisions < 0 || options.skippedRevisions > skippedMax) {
            throw new StartException(
                    "the snapshot is at revision %d, so --skip-revisions must be between 0 and %d"
                            .formatted(revision, skippedMax),
                    null);
        }
        if (options.leaseGrace.compareTo(Duration.ofSeconds(SnapshotFile.TTL_SECONDS_MAX)) > 0) {
            throw new StartException(
                    "--lease-grace must be at most %ds".formatted(SnapshotFile.TTL_SECONDS_MAX),
                    null);
        }
    }

    private static void check(SnapshotFile snapshot, ServerConfig config) throws StartException {
        if (snapshot.cluster() == ClusterId.of(config)) {
            throw new StartException(
                    ("the snapshot was taken from this same cluster. Its old"
                                    + " members must never connect to restored ones: set"
                                    + " cluster.name on all restored members to something other"
                                    + " than %s")
                            .formatted(config.cluster().name()),
                    null);
        }
    }

    /// Creates the data directory of one member. Values go straight to the revision files, so a
    /// restore needs no more heap than the member.
    ///
    /// @param config for the sizes of the files
    public void create(Path target, InitialMember member, ServerConfig config)
            throws StartException, IOException {
        try {
            DataDirectory.create(
                    target,
                    member.cluster,
                    member.id,
                    directory -> writeTo(directory, Membership.ofVoters(member.voters), config));
        } catch (DirectoryNotEmptyException occupied) {
            throw new StartException(
                    "%s is not empty: choose a new directory with node.data_dir".formatted(target),
                    occupied);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void writeTo(DataDirectory directory, Membership membership, ServerConfig config)
            throws IOException {
        try (var log = SegmentedLog.open(directory.disk("log"), config.raft().segmentBytes());
                var snapshots = DiskSnapshots.open(directory.disk("snapshots"));
                var store =
                        new KvStore(
                                directory.disk(StoreOpener.DIRECTORY), config.storage().store())) {
            writeTo(log, snapshots, membership, store);
        }
    }

    /// Writes a member's first snapshot, and a log that starts after it. Both must be empty. Not
    /// atomic: discard them if it fails.
    ///
    /// @param membership the initial members of the new cluster
    /// @param store an empty store on the member's disk, which writes the revision files
    public void writeTo(LogStore log, DiskSnapshots snapshots, Membership membership, KvStore store)
            throws IOException {
        store.restore(content);
        var metadata = new SnapshotMetadata(FIRST, new MembershipEntry(FIRST, membership));
        try (var view = store.view();
                var draft = snapshots.begin(metadata)) {
            progress.report("saving the index of", 0);
            view.writeTo(draft.stream());
            draft.finish();
            log.write(LogWrite.reset(new Ballot(FIRST.term(), null), FIRST));
            progress.report("saving the index of", 1);
        }
    }

    /// The content of a snapshot with extended leases. If revisions are skipped, it has only the
    /// latest key-values, at the bumped revision.
    private record AdjustedContent(
            StoreContent content, long skippedRevisions, long leaseGraceMillis)
            implements StoreContent {
        @Override
        public long revision() {
            return content.revision() + skippedRevisions;
        }

        @Override
        public long compactedRevision() {
            return skippedRevisions == 0 ? content.compactedRevision() : revision();
        }

        @Override
        public boolean isBumped() {
            return skippedRevisions > 0 || content.isBumped();
        }

        @Override
        public List<Lease> leases() throws IOException {
            return content.leases().stream()
                    .map(lease ->
                            lease.isRevoked()
                                    ? lease
                                    : lease.withRemaining(
                                            Math.max(lease.remainingMillis(), leaseGraceMillis)))
                    .toList();
        }

        @Override
        public AuthState auth() throws IOException {
            return content.auth();
        }

        @Override
        public void keyValues(Consumer<KeyValue> consumer) throws IOException {
            keyValuesAt(compactedRevision(), consumer);
        }

        @Override
        public void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException {
            content.keyValuesAt(Math.min(revision, content.revision()), consumer);
        }

        @Override
        public void changes(Consumer<KeyValue> consumer) throws IOException {
            if (skippedRevisions == 0) {
                content.changes(consumer);
            }
        }
    }
}
