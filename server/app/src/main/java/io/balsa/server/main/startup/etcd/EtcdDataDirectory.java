package io.balsa.server.main.startup.etcd;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.disk.FileStatus;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.join.InitialCluster;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.startup.RestoredDirectory;
import io.balsa.server.main.startup.StartException;
import io.balsa.server.main.startup.directory.LogLocation.Subdirectories;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// The directory that etcd's `--data-dir` names.
///
/// Like etcd, a member keeps all its data below `member`, because runbooks delete, move and replace
/// that directory. Other files do not matter.
///
///     member/snap, member/wal    etcd's, after `etcdutl snapshot restore`
///     member/snap                otherwise a file, which keeps etcd from starting here
///     member/balsa               the member's data directory
///     member/balsa.importing     the same, until an import is complete
///
/// An import writes `balsa.importing`, moves `snap` into it, and renames it. After a crash before
/// the move it starts over, and after the move it only renames. So a database in `snap` is always
/// news: if it appears next to `balsa`, etcd or a restore has been here since. No file of etcd is
/// changed or deleted.
public final class EtcdDataDirectory {
    private static final String IMPORTED = "imported-snap";

    private static final String GUARD =
            """
            This data directory belongs to Balsa. etcd cannot read it, and would start an
            empty cluster here. It needs a directory of this name, so this file stops it.
            To migrate to etcd, save a snapshot, and restore it into an empty directory.
            """;

    private final Path root;
    private final Path snap;
    private final Path defaultWal;
    private final Path wal;
    private final Path importing;

    /// @param wal etcd's `--wal-dir`; null for its default
    public EtcdDataDirectory(Path root, @Nullable Path wal) {
        this.root = root;
        this.snap = root.resolve("member/snap");
        this.defaultWal = root.resolve("member/wal");
        this.wal = wal == null ? defaultWal : wal;
        this.importing = root.resolve("member/balsa.importing");
    }

    /// The member's data directory: `root` itself if `balsa serve` or `balsa restore` has made it
    /// one.
    public Path data() {
        return DataDirectory.exists(root) ? root : root.resolve(Subdirectories.IN_ETCD_LAYOUT);
    }

    /// Checks, without changing anything, that the directory holds no data that would be ignored.
    ///
    /// @throws StartException if it does; the message says how to migrate
    public void check() throws StartException {
        var _ = pendingRestore();
    }

    /// Checks that a directory which is to be a member's own does not have etcd's layout.
    public static void checkIsNotOne(Path root) throws StartException {
        if (!DataDirectory.exists(root) && FileStatus.isDirectory(root.resolve("member"))) {
            new EtcdDataDirectory(root, null).check();
            throw new StartException(
                    "%s has etcd's layout: start it with 'balsa etcd --data-dir %1$s'"
                            .formatted(root),
                    null);
        }
    }

    /// Imports what `etcdutl snapshot restore` has left, if anything, and locks etcd out.
    public void prepare(ServerConfig config) throws StartException {
        importRestore(config);
        try {
            if (!FileStatus.exists(snap)) {
                FileDisk.createDirectory(root.resolve("member").toAbsolutePath());
                Files.writeString(snap, GUARD, CREATE_NEW, WRITE, SYNC);
            }
        } catch (IOException failure) {
            throw new StartException("cannot create %s: %s".formatted(snap, failure), failure);
        }
    }

    private void importRestore(ServerConfig config) throws StartException {
        var restore = pendingRestore();
        try {
            if (restore.isPresent()) {
                FileDisk.deleteDirectory(importing);
                create(restore.get(), config);
                FileDisk.rename(snap, importing.resolve(IMPORTED));
            }
            if (FileStatus.exists(importing.resolve(IMPORTED))) {
                FileDisk.rename(importing, data());
                log().info(
                                "the import is complete. {} is no longer needed",
                                data().resolve(IMPORTED));
            }
        } catch (IOException failure) {
            throw new StartException(
                    "cannot import %s: %s".formatted(snap.resolve("db"), failure.getMessage()),
                    failure);
        }
    }

    private Optional<RestoredWal> pendingRestore() throws StartException {
        try {
            // A restore without `--wal-dir` has left its log in the default place.
            var restore = RestoredWal.read(RestoredWal.segments(wal).isEmpty() ? defaultWal : wal);
            var hasDatabase = FileStatus.exists(snap.resolve("db"));
            if (restore.isEmpty() && (hasDatabase || !RestoredWal.segments(wal).isEmpty())) {
                throw new StartException(
                        DataDirectory.exists(data()) ? intruderAdvice() : migrationAdvice(), null);
            }
            if (hasDatabase
                    && (DataDirectory.exists(data())
                            || FileStatus.exists(importing.resolve(IMPORTED)))) {
                throw new StartException(
                        ("%s holds both the data of a member and a newly restored snapshot, %s."
                                        + " Restore into an empty directory, or move the snapshot"
                                        + " away to keep the member's data")
                                .formatted(root, snap),
                        null);
            }
            return restore.filter(_ -> hasDatabase);
        } catch (IOException | JacksonException | IllegalArgumentException failure) {
            throw new StartException(
                    "cannot read the log in %s: %s".formatted(wal, failure), failure);
        }
    }

    private String intruderAdvice() {
        return """
        etcd has run in %s, as after 'kubeadm upgrade' without Balsa's patch. It has started with \
        an empty store. Balsa's data is still there, in %s, and nothing has been changed. To go on \
        with that data, move %s and %s away. They hold only what was written to etcd since\
        """
                .formatted(root, data(), snap, wal);
    }

    private String migrationAdvice() {
        return """
        %1$s holds data of etcd, and has been left untouched. Balsa imports only what \
        'etcdutl snapshot restore' has just made: the database of a member that has run may lack \
        its latest writes, which are in etcd's log (%2$s; see --wal-dir). To migrate, start etcd \
        on it once more and run

            etcdctl snapshot save etcd.db
            etcdutl snapshot restore etcd.db --data-dir NEW

        for each member, with its --name, --initial-cluster and --initial-advertise-peer-urls. \
        Then start Balsa on NEW. If etcd cannot be started, restore %3$s with --skip-hash-check \
        instead\
        """
                .formatted(root, wal, snap.resolve("db"));
    }

    /// As in etcd, leases start again with their full TTL.
    private void create(RestoredWal restore, ServerConfig config)
            throws StartException, IOException {
        log().info(
                        "importing {}, which was restored for member {} of {}",
                        snap.resolve("db"),
                        restore.name(),
                        restore.members().members().keySet());
        var voters = new TreeMap<MemberId, String>();
        restore.members().addresses().forEach((id, address) -> voters.put(id, address.toString()));
        var file = FileDisk.openReadOnly(snap.resolve("db"));
        try (var snapshot = SnapshotFile.open(file, Progress.IGNORED, Checksum.OPTIONAL)) {
            var member =
                    new RestoredStore.InitialMember(
                            clusterId(restore, snapshot),
                            restore.members().idOf(restore.name()),
                            voters,
                            snapshot.cluster());
            // No operator is there to decide, and etcd would start.
            var options =
                    new RestoredStore.Options(isMigration(snapshot), null, Duration.ZERO, true);
            new RestoredDirectory(snapshot, options, Progress.IGNORED)
                    .create(importing, member, config)
                    .flaws()
                    .forEach(flaw -> log().warn("in the snapshot, {}", flaw));
        }
    }

    /// etcdutl bumps by a fixed amount or not at all, so two restores would use the same revisions.
    /// Only a plain snapshot of etcd keeps its revisions and its history.
    private static boolean isMigration(SnapshotFile snapshot) {
        var isPlain = snapshot.cluster() == 0 && !snapshot.isBumped();
        if (!isPlain) {
            log().info(
                            "unlike etcd, revisions continue by the clock and the"
                                    + " history is dropped, so that no revision is used twice");
        }
        return isPlain;
    }

    /// etcd's id depends only on the token and the members, which a runbook usually keeps. This one
    /// makes the members of the snapshot's own cluster, and those that were restored from another
    /// revision, reject the restored ones.
    private static long clusterId(RestoredWal restore, SnapshotFile snapshot) {
        var origin =
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(restore.cluster())
                        .putLong(snapshot.cluster())
                        .putLong(snapshot.revision());
        return ByteBuffer.wrap(Sha256.digest().digest(origin.array())).getLong();
    }

    /// Not a constant: the directory is checked before the log is configured, which would then
    /// happen twice.
    private static Logger log() {
        return LoggerFactory.getLogger(EtcdDataDirectory.class);
    }

    /// The write-ahead log that `etcdutl snapshot restore` leaves: who the members of the new
    /// cluster are, and which of them owns the directory.
    ///
    /// Its records are always the same: a header, one entry that adds each member, the hard state,
    /// and a snapshot marker. etcd appends to it before it acknowledges any write. So while the log
    /// has exactly these records, the database holds everything.
    ///
    /// @param cluster etcd's id of the new cluster
    /// @param name the member that owns the directory
    record RestoredWal(long cluster, String name, InitialCluster members) {
        /// The types of the records: checksum, metadata, snapshot, entries, hard state, snapshot.
        private static final Pattern RECORD_TYPES = Pattern.compile("4152+35");

        private static final int METADATA = 1;
        private static final int ENTRY = 2;
        private static final int MEMBERSHIP_ENTRY = 1;

        /// Far more than the records of a restore take. The rest of the file is preallocated.
        private static final int BYTES_MAX = 1 << 20;

        /// The segments of any log of etcd in `directory`.
        static List<Path> segments(Path directory) throws IOException {
            if (!FileStatus.isDirectory(directory)) {
                return List.of();
            }
            try (var files = Files.list(directory)) {
                return files.filter(file -> file.toString().endsWith(".wal")).toList();
            }
        }

        /// Empty if the log is missing or damaged, or if etcd has written to it.
        static Optional<RestoredWal> read(Path directory) throws IOException {
            var segments = segments(directory);
            if (segments.size() != 1) {
                return Optional.empty();
            }
            try (var in = Files.newInputStream(segments.getFirst())) {
                var bytes = ByteBuffer.wrap(in.readNBytes(BYTES_MAX)).order(LITTLE_ENDIAN);
                return Optional.ofNullable(parse(records(bytes)));
            } catch (InvalidProtocolBufferException _) {
                return Optional.empty();
            }
        }

        private record WalRecord(long type, ByteString data) {}

        /// Each record follows its length, whose highest byte says how much padding follows the
        /// record. Its checksum covers the data of all records so far.
        private static List<WalRecord> records(ByteBuffer bytes)
                throws InvalidProtocolBufferException {
            var records = new ArrayList<WalRecord>();
            var checksum = new CRC32C();
            while (bytes.remaining() >= Long.BYTES && bytes.getLong(bytes.position()) != 0) {
                var frame = bytes.getLong();
                var length = frame & (-1L >>> Byte.SIZE);
                var padding = (int) (frame >>> (Long.SIZE - Byte.SIZE)) % Long.BYTES;
                if (length + padding + Long.BYTES > bytes.remaining()) {
                    throw new InvalidProtocolBufferException("a record is too long");
                }
                var fields = UnknownFieldSet.parseFrom(ByteString.copyFrom(bytes, (int) length));
                bytes.position(bytes.position() + padding);
                var record = new WalRecord(number(fields, 1), bytes(fields, 3));
                checksum.update(record.data.asReadOnlyByteBuffer());
                if (checksum.getValue() != number(fields, 2)) {
                    throw new InvalidProtocolBufferException("a checksum does not match");
                }
                records.add(record);
            }
            return records;
        }

        private static @Nullable RestoredWal parse(List<WalRecord> records) throws IOException {
            var types = new StringBuilder();
            records.forEach(record -> types.append(record.type));
            if (!RECORD_TYPES.matcher(types).matches()) {
                return null;
            }
            var metadata = UnknownFieldSet.parseFrom(records.get(METADATA).data);
            var members = new TreeMap<String, PeerUrls>();
            String own = null;
            for (var record : records.stream().filter(each -> each.type == ENTRY).toList()) {
                var entry = UnknownFieldSet.parseFrom(record.data);
                if (number(entry, 1) != MEMBERSHIP_ENTRY) {
                    return null;
                }
                var change = UnknownFieldSet.parseFrom(bytes(entry, 4));
                var member = JsonMapper.builder().build().readTree(bytes(change, 4).toByteArray());
                var name = member.path("name").asString();
                var urls = new ArrayList<String>();
                member.path("peerURLs").forEach(url -> urls.add(url.asString()));
                members.put(name, new PeerUrls(urls));
                if (number(change, 3) == number(metadata, 1)) {
                    own = name;
                }
            }
            return own == null
                    ? null
                    : new RestoredWal(number(metadata, 2), own, new InitialCluster(members));
        }

        private static long number(UnknownFieldSet message, int field) {
            var values = message.getField(field).getVarintList();
            return values.isEmpty() ? 0 : values.getLast();
        }

        private static ByteString bytes(UnknownFieldSet message, int field) {
            var values = message.getField(field).getLengthDelimitedList();
            return values.isEmpty() ? ByteString.EMPTY : values.getLast();
        }
    }
}
