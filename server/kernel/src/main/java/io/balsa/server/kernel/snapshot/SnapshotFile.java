package io.balsa.server.kernel.snapshot;

import static io.balsa.server.kernel.snapshot.BoltReader.corrupt;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.CodedInputStream;

import io.balsa.base.DiskFile;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.snapshot.ChangeRows.RowKey;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// A snapshot written by `etcdctl snapshot save` or `balsa snapshot save`, or the database file of
/// a stopped etcd member.
///
/// The checksum detects corruption but not forgery. So every number is also range-checked when it
/// is read, and a violation is an [IOException].
public final class SnapshotFile implements StoreContent, Closeable {
    /// The maximum revision, version and auth revision in a snapshot. It leaves enough headroom
    /// that a restored store can never overflow them.
    public static final long REVISION_MAX = 1L << 62;

    /// The longest TTL of a lease, as in etcd.
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /// A database consists of whole pages, so any remainder is the checksum.
    private static final int SMALLEST_UNIT = 512;

    private static final int BUFFER_BYTES_MAX = 1 << 20;

    /// The revision of a store that was never written.
    private static final long FIRST_REVISION = 1;

    private static final long NEVER = -1;

    private final BoltReader database;
    private final String checksum;
    private final long bytes;
    private final Progress progress;
    private final Map<String, byte[]> meta = new HashMap<>();
    private final long compactedRevision;
    private final long revision;
    private boolean isBumped;

    private SnapshotFile(BoltReader database, String checksum, long bytes, Progress progress)
            throws IOException {
        this.database = database;
        this.checksum = checksum;
        this.bytes = bytes;
        this.progress = progress;
        database.forEach(
                SnapshotWriter.META, (key, value) -> meta.put(new String(key, US_ASCII), value));
        var first =
                Math.max(
                        compaction(SnapshotWriter.COMPACTED),
                        compaction(SnapshotWriter.COMPACTION_SCHEDULED));
        this.compactedRevision = first == 0 ? NEVER : first;
        this.revision = Math.max(first, lastRowRevision());
        var _ = leases();
        UserRows.check(database);
    }

    /// The revision of a compaction; 0 for none. One that is only scheduled counts, too, because
    /// etcd may have deleted a part of the history already.
    private long compaction(String name) throws IOException {
        var value = meta.get(name);
        return value == null ? 0 : rowKey(value).revision();
    }

    /// The first write of a store is at the revision after the first one.
    private long lastRowRevision() throws IOException {
        var last = new RowKey[] {new RowKey(FIRST_REVISION, Long.MAX_VALUE, false)};
        rows(
                "reading",
                (row, value) -> {
                    isBumped |= row.revision() == compactedRevision && value.length == 0;
                    if (RowKey.ORDER.compare(last[0], row) >= 0) {
                        throw corrupt("revision %d is out of order".formatted(row.revision()));
                    }
                    last[0] = row;
                });
        return last[0].revision();
    }

    /// Whether a file must end with a checksum. A checksum that is present is always verified.
    public enum Checksum {
        REQUIRED,
        /// For etcd's `member/snap/db`, which has none. Corruption may go undetected.
        OPTIONAL
    }

    /// Opens a snapshot after verifying its checksum.
    ///
    /// @param file is closed with the snapshot, or if this method fails
    /// @param progress receives the progress of this and every later pass over the file
    /// @throws IOException if it is corrupt or not a snapshot; the message says which
    public static SnapshotFile open(DiskFile file, Progress progress, Checksum policy)
            throws IOException {
        try {
            var size = file.size();
            var checksum = size % SMALLEST_UNIT == Sha256.BYTES ? verified(file, progress) : "";
            var database = new BoltReader(file);
            if (checksum.isEmpty()) {
                checkWithoutChecksum(size, policy);
            }
            return new SnapshotFile(database, checksum, size, progress);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private static void checkWithoutChecksum(long size, Checksum policy) throws IOException {
        if (size % SMALLEST_UNIT != 0) {
            throw corrupt("it was truncated, or bytes were appended");
        }
        if (policy == Checksum.REQUIRED) {
            throw new IOException(
                    "it has no checksum, so it may be truncated. If it is a copy of etcd's"
                            + " member/snap/db, use --skip-hash-check");
        }
    }

    private static String verified(DiskFile file, Progress progress) throws IOException {
        var digest = Sha256.digest();
        var end = file.size() - Sha256.BYTES;
        var buffer = ByteBuffer.allocate(Math.clamp(end, Sha256.BYTES, BUFFER_BYTES_MAX));
        for (var position = 0L; position < end; position += buffer.limit()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), end - position));
            digest.update(filled(buffer, file, position));
            progress.report("checking", (double) (position + buffer.limit()) / end);
        }
        var found = digest.digest();
        if (!ByteBuffer.wrap(found).equals(filled(buffer.clear().limit(Sha256.BYTES), file, end))) {
            throw new IOException("it is corrupt: SHA-256 mismatch");
        }
        return HexFormat.of().formatHex(found);
    }

    private static ByteBuffer filled(ByteBuffer buffer, DiskFile file, long position)
            throws IOException {
        file.read(position, buffer);
        if (buffer.hasRemaining()) {
            throw new IOException("it was truncated while it was being read");
        }
        return buffer.flip();
    }

    /// The SHA-256 in hexadecimal digits; empty for a copied database, which has none.
    public String checksum() {
        return checksum;
    }

    /// The id of the Balsa cluster that it was taken from; 0 if it is from etcd.
    public long cluster() {
        var id = meta.get(SnapshotWriter.CLUSTER);
        return id == null || id.length != Long.BYTES ? 0 : ByteBuffer.wrap(id).getLong();
    }

    /// The size of the file.
    public long bytes() {
        return bytes;
    }

    /// How many keys there are at the latest revision.
    public long keyCount() throws IOException {
        return rowsAt(revision).cardinality();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public long compactedRevision() {
        return compactedRevision;
    }

    @Override
    public List<Lease> leases() throws IOException {
        var leases = new ArrayList<Lease>();
        database.forEach(SnapshotWriter.LEASES, (_, value) -> leases.add(lease(value)));
        if (leases.stream().map(Lease::id).distinct().count() != leases.size()) {
            throw corrupt("two leases have the same ID");
        }
        return leases;
    }

    @Override
    public boolean isBumped() {
        return isBumped;
    }

    @Override
    public AuthState auth() throws IOException {
        return UserRows.read(database);
    }

    /// A lease restarts with its full TTL, because it could not be renewed in the meantime. One
    /// with a TTL of 0 stays revoked.
    private static Lease lease(byte[] value) throws IOException {
        var in = CodedInputStream.newInstance(value);
        var id = 0L;
        var seconds = 0L;
        for (var tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag >>> 3) {
                case 1 -> id = in.readInt64();
                case 2 -> seconds = in.readInt64();
                default -> in.skipField(tag);
            }
        }
        if (id == 0) {
            throw corrupt("a lease has no ID");
        }
        checkRange("the TTL of a lease", seconds, 0, TTL_SECONDS_MAX);
        var ttlMillis = SECONDS.toMillis(Math.max(1, seconds));
        return new Lease(id, ttlMillis, SECONDS.toMillis(seconds), 1);
    }

    /// Only the latest version of each key, because etcd may have been stopped in the middle of a
    /// compaction.
    @Override
    public void keyValues(Consumer<KeyValue> consumer) throws IOException {
        keyValuesAt(compactedRevision, consumer);
    }

    @Override
    public void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException {
        if (revision <= FIRST_REVISION) {
            return;
        }
        var survivors = rowsAt(revision);
        var number = new int[1];
        rows(
                "reading the values of",
                (row, value) -> {
                    if (survivors.get(number[0]++)) {
                        consumer.accept(keyValue(row, value));
                    }
                });
    }

    /// The positions of the rows that hold the key-values at a revision. Meanwhile all keys are in
    /// memory, but no values: less than the index of a member with this data.
    private BitSet rowsAt(long revision) throws IOException {
        var latest = new HashMap<Bytes, Integer>();
        var number = new int[1];
        rows(
                "reading the keys of",
                (row, value) -> {
                    checkRange("the number of changes", number[0], 0, Integer.MAX_VALUE - 1);
                    if (row.revision() <= revision) {
                        var keyValue = keyValue(row, value);
                        if (keyValue.version() == 0) {
                            latest.remove(keyValue.key());
                        } else {
                            latest.put(keyValue.key(), number[0]);
                        }
                    }
                    number[0]++;
                });
        var positions = new BitSet();
        latest.values().forEach(positions::set);
        return positions;
    }

    @Override
    public void changes(Consumer<KeyValue> consumer) throws IOException {
        rows(
                "reading the history of",
                (row, value) -> {
                    if (row.revision() > compactedRevision) {
                        var change = keyValue(row, value);
                        if (change.isLost()) {
                            throw corrupt("a lost value is in its history");
                        }
                        consumer.accept(change);
                    }
                });
    }

    @FunctionalInterface
    private interface RowConsumer {
        void take(RowKey key, byte[] value) throws IOException;
    }

    private void rows(String step, RowConsumer consumer) throws IOException {
        database.forEach(
                SnapshotWriter.CHANGES,
                (key, value) -> {
                    consumer.take(rowKey(key), value);
                    progress.report(step, database.partRead());
                });
    }

    private static RowKey rowKey(byte[] key) throws IOException {
        RowKey row;
        try {
            row = RowKey.of(key);
        } catch (IllegalArgumentException wrong) {
            throw new IOException("it is corrupt: " + wrong.getMessage(), wrong);
        }
        checkRange("a revision", row.revision(), 0, REVISION_MAX);
        checkRange("a sub revision", row.subRevision(), 0, Integer.MAX_VALUE);
        return row;
    }

    /// `etcdutl snapshot restore --bump-revision` leaves an empty row, which changes no key.
    private static KeyValue keyValue(RowKey row, byte[] value) throws IOException {
        var keyValue = io.balsa.wire.etcd.KeyValue.parseFrom(value);
        var key = ByteStrings.bytes(keyValue.getKey());
        if (row.isDelete() || value.length == 0) {
            return KeyValue.deleted(key, row.revision());
        }
        checkRange("a create revision", keyValue.getCreateRevision(), 1, row.revision());
        checkRange("the version of a key", keyValue.getVersion(), 1, REVISION_MAX);
        var found =
                new KeyValue(
                        key,
                        ByteStrings.bytes(keyValue.getValue()),
                        keyValue.getCreateRevision(),
                        row.revision(),
                        keyValue.getVersion(),
                        keyValue.getLease(),
                        (int) row.subRevision());
        var lost = keyValue.getUnknownFields().getField(ChangeRows.LOST_FIELD).getFixed32List();
        if (lost.size() != 2) {
            return found;
        }
        checkRange("the size of a lost value", lost.getFirst(), 1, Integer.MAX_VALUE);
        return found.withLostValue(lost.getFirst(), lost.getLast());
    }

    static void checkRange(String what, long value, long min, long max) throws IOException {
        if (value < min || value > max) {
            throw corrupt("%s is %d, not between %d and %d".formatted(what, value, min, max));
        }
    }

    @Override
    public void close() throws IOException {
        database.close();
    }

    /// Receives the progress of work on a snapshot. It is called very often, so it must be cheap.
    @FunctionalInterface
    public interface Progress {
        Progress IGNORED = (_, _) -> {};

        /// Reports progress.
        ///
        /// @param step the current step, such as `checking`
        /// @param part the completed fraction of this step, from 0 to 1
        void report(String step, double part);
    }

    /// The checksum of etcd's `HashKV`. The same writes produce the same checksum in etcd and
    /// Balsa.
    public static final class KvHash {
        private KvHash() {}

        /// The checksum of the changes up to a revision that can be read.
        public static int of(StoreContent content, long revision, Progress progress)
                throws IOException {
            var checksum = new CRC32C();
            checksum.update(SnapshotWriter.bytes(SnapshotWriter.CHANGES));
            ChangeRows.hashed(content, revision)
                    .forEach(
                            (key, value) -> {
                                checksum.update(key);
                                checksum.update(value);
                            },
                            part -> progress.report("hashing", part));
            return (int) checksum.getValue();
        }
    }
}
