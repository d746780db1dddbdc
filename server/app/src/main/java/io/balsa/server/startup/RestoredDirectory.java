package io.balsa.server.startup;

import static io.balsa.kv.store.command.Command.BumpRevision.REVISION_MAX;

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
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.lifecycle.RecoveryFiles;
import io.balsa.server.service.membership.RevisionBump;
import io.balsa.server.startup.directory.Subdirectories;

import org.jspecify.annotations.Nullable;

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
///
/// They are restored at different times, so their [RevisionBump]s differ, and Raft chooses one.
/// Each log ends with its own bump in a term of its own, as if that member had led the term and
/// crashed before it replicated the entry. The first real leader commits its bump before any write,
/// and overwrites those of the others.
public final class RestoredDirectory {
    private static final EntryId FIRST = new EntryId(1, 1);

    /// The terms up to this one are those of the bumps. Elections begin after it.
    private static final long BUMP_TERM_MAX = 1_000_000;

    private final StoreContent content;
    private final @Nullable RevisionBump bump;
    private final Progress progress;

    /// Prepares to restore a snapshot that is already open, so [Options#checksum] has no effect.
    ///
    /// @throws StartException if an option is out of range
    public RestoredDirectory(StoreContent snapshot, Options options, Progress progress)
            throws StartException {
        check(options, snapshot.revision());
        this.bump = options.bump;
        this.content = new AdjustedContent(snapshot, bump == null, options.leaseGrace.toMillis());
        this.progress = progress;
    }

    /// How to restore a snapshot.
    ///
    /// @param bump where the revisions continue, without the history. Null keeps both, which is
    ///   safe only if no client has seen a write that the snapshot lacks
    /// @param leaseGrace the minimum remaining TTL of restored leases
    public record Options(@Nullable RevisionBump bump, Duration leaseGrace, Checksum checksum) {}

    /// A member of the new cluster.
    ///
    /// @param voters the peer addresses of all its members
    /// @param predecessor the cluster that the data comes from; 0 if that is not known
    public record InitialMember(
            long cluster, MemberId id, SortedMap<MemberId, String> voters, long predecessor) {}

    /// Creates the configured data directory atomically.
    ///
    /// @return the revision of the snapshot
    /// @throws StartException if the configuration or the directory is unsuitable; the message says
    ///   what to do
    /// @throws IOException if the snapshot cannot be read or the directory cannot be written
    public static long restore(
            Path file, ServerConfig configured, Options options, Progress progress)
            throws StartException, IOException {
        var config = IntentReader.asInitialMember(configured);
        try (var snapshot =
                SnapshotFile.open(FileDisk.openReadOnly(file), progress, options.checksum)) {

            check(snapshot, config);
            var restore = new RestoredDirectory(snapshot, options, progress);
            var member =
                    new InitialMember(
                            ClusterId.of(config),
                            config.node().id(),
                            ClusterId.initialMembers(config),
                            snapshot.cluster());
            restore.create(config.node().dataDirectory(), member, config);
            return snapshot.revision();
        }
    }

    /// Rejects a bump that does not exceed `revision`, or is too large.
    public static void check(@Nullable RevisionBump bump, long revision) throws StartException {
        if (bump != null && (bump.revision() <= revision || bump.revision() > REVISION_MAX)) {
            throw new StartException(
                    ("cannot continue at revision %d, because the backup is at %d. Check this"
                                    + " machine's clock, or set --start-revision above every"
                                    + " revision that clients have seen, and at most to %d")
                            .formatted(bump.revision(), revision, REVISION_MAX),
                    null);
        }
    }

    private static void check(Options options, long revision) throws StartException {
        check(options.bump, revision);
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
                    directory -> writeTo(directory, member, config));
        } catch (DirectoryNotEmptyException occupied) {
            throw new StartException(
                    "%s is not empty: choose a new directory with node.data_dir".formatted(target),
                    occupied);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void writeTo(DataDirectory directory, InitialMember member, ServerConfig config)
            throws IOException {
        try (var log =
                        SegmentedLog.open(
                                directory.disk(Subdirectories.SEGMENTED_LOG),
                                config.raft().segmentBytes());
                var snapshots = DiskSnapshots.open(directory.disk(Subdirectories.SNAPSHOTS));
                var store =
                        new KvStore(
                                directory.disk(Subdirectories.REVISIONS),
                                config.storage().store())) {
            writeTo(log, snapshots, directory.disk(Subdirectories.RECOVERY), member, store);
        }
    }

    /// Writes a member's first snapshot, and a log that starts after it. Both must be empty. Not
    /// atomic: discard them if it fails.
    ///
    /// @param store an empty store on the member's disk, which writes the revision files
    public void writeTo(
            LogStore log,
            DiskSnapshots snapshots,
            Disk recovery,
            InitialMember member,
            KvStore store)
            throws IOException {
        if (member.predecessor != 0) {
            new RecoveryFiles(recovery).addPredecessor(member.predecessor);
        }
        store.restore(content);
        var membership = Membership.ofVoters(member.voters);
        var metadata = new SnapshotMetadata(FIRST, new MembershipEntry(FIRST, membership));
        try (var view = store.view();
                var draft = snapshots.begin(metadata)) {
            progress.report("saving the index of", 0);
            view.writeTo(draft.stream());
            draft.finish();
            log.write(firstWrite(member));
            progress.report("saving the index of", 1);
        }
    }

    /// The term also depends on the bump. Otherwise a member that is restored once more, into the
    /// cluster that runs by then, would take its new entry for the committed one.
    private LogWrite firstWrite(InitialMember member) {
        if (bump == null) {
            return LogWrite.reset(new Ballot(FIRST.term(), null), FIRST);
        }
        var members = member.voters.size();
        var round = bump.revision() % ((BUMP_TERM_MAX - FIRST.term()) / members);
        var term = FIRST.term() + 1 + round * members + member.voters.headMap(member.id).size();
        var entry = bump.entry(new EntryId(term, FIRST.index() + 1));
        return new LogWrite(new Ballot(BUMP_TERM_MAX, null), FIRST, FIRST.index(), List.of(entry));
    }

    /// The content of a snapshot with extended leases, and without a history that a bump would
    /// discard anyway.
    private record AdjustedContent(
            StoreContent content, boolean keepsHistory, long leaseGraceMillis)
            implements StoreContent {
        @Override
        public long revision() {
            return content.revision();
        }

        @Override
        public long compactedRevision() {
            return keepsHistory ? content.compactedRevision() : revision();
        }

        @Override
        public boolean isBumped() {
            return keepsHistory && content.isBumped();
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
            content.keyValuesAt(revision, consumer);
        }

        @Override
        public void changes(Consumer<KeyValue> consumer) throws IOException {
            if (keepsHistory) {
                content.changes(consumer);
            }
        }
    }
}
