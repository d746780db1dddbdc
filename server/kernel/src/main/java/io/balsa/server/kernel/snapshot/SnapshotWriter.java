package io.balsa.server.kernel.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.CodedOutputStream;

import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.snapshot.BoltWriter.Bucket;
import io.balsa.server.kernel.snapshot.BoltWriter.EntryConsumer;
import io.balsa.server.kernel.snapshot.ChangeRows.RowKey;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Writes the content of a store in the format of `etcdctl snapshot save`: a member's database,
/// followed by its SHA-256.
///
/// The cluster's members and settings are omitted; a restore supplies new members.
public final class SnapshotWriter {
    /// The bucket with a row for each change.
    static final String CHANGES = "key";

    static final String LEASES = "lease";
    static final String META = "meta";

    /// The key in [#META] of the first readable revision.
    static final String COMPACTED = "finishedCompactRev";

    /// The key in [#META] of the revision of the most recently started compaction.
    static final String COMPACTION_SCHEDULED = "scheduledCompactRev";

    /// The key in [#META] of the cluster id. Only Balsa writes it.
    static final String CLUSTER = "balsaCluster";

    /// Buckets that etcd also expects.
    private static final List<String> EMPTY =
            List.of("alarm", "cluster", "members", "members_removed");

    private final Progress progress;
    private final BoltWriter database;
    private boolean isWriting;

    /// Counts the pages, for which it reads the history, but not the values that survived the last
    /// compaction. That is slow for a large store.
    ///
    /// @param cluster the cluster id
    /// @param last the last log entry that `content` includes
    /// @param progress of this and of [#writeTo]
    /// @throws ValueUnavailableException if a revision file is damaged
    public SnapshotWriter(StoreContent content, long cluster, EntryId last, Progress progress)
            throws IOException {
        this.progress = progress;
        this.database = database(content, cluster, last);
    }

    private BoltWriter database(StoreContent content, long cluster, EntryId last)
            throws IOException {
        var buckets = new TreeMap<String, Bucket>();
        EMPTY.forEach(name -> buckets.put(name, _ -> {}));
        buckets.put(CHANGES, consumer -> ChangeRows.of(content).forEach(consumer, this::onRow));
        var users = new UserRows(content.auth());
        buckets.put(UserRows.SETTINGS, users::settings);
        buckets.put(UserRows.USERS, users::users);
        buckets.put(UserRows.ROLES, users::roles);
        buckets.put(LEASES, consumer -> leases(content.leases(), consumer));
        buckets.put(
                META,
                consumer -> {
                    consumer.take(bytes(CLUSTER), number(cluster));
                    meta(content.compactedRevision(), last, consumer);
                });
        return new BoltWriter(buckets);
    }

    private void onRow(double part) {
        if (!isWriting) {
            progress.report("measuring", part);
        }
    }

    /// The size of the snapshot.
    public long bytes() {
        return database.bytes() + Sha256.BYTES;
    }

    /// Holds one page of each tree level in memory. After a failure, the output lacks its checksum.
    ///
    /// @throws ValueUnavailableException if a revision file is damaged
    public void writeTo(OutputStream out) throws IOException {
        isWriting = true;
        var digest = Sha256.digest();
        database.writeTo(
                new DigestOutputStream(out, digest) {
                    private long written;

                    @Override
                    public void write(byte[] page, int offset, int count) throws IOException {
                        super.write(page, offset, count);
                        written += count;
                        progress.report("writing", (double) written / database.bytes());
                    }
                });
        out.write(digest.digest());
    }

    private static void meta(long compacted, EntryId last, EntryConsumer consumer)
            throws IOException {
        consumer.take(bytes("consistent_index"), number(last.index()));
        if (compacted > 0) {
            var revision = new RowKey(compacted, 0, false).encoded();
            consumer.take(bytes(COMPACTED), revision);
            consumer.take(bytes(COMPACTION_SCHEDULED), revision);
        }
        consumer.take(bytes("term"), number(last.term()));
    }

    private static void leases(List<Lease> leases, EntryConsumer consumer) throws IOException {
        var inOrder = new ArrayList<>(leases);
        inOrder.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
        for (var lease : inOrder) {
            consumer.take(number(lease.id()), encoded(lease));
        }
    }

    /// etcd's lease TTLs are in seconds. A revoked lease that still has keys has a TTL of 0.
    private static byte[] encoded(Lease lease) throws IOException {
        var seconds = lease.isRevoked() ? 0 : Math.ceilDiv(lease.ttlMillis(), SECONDS.toMillis(1));
        var bytes =
                new byte
                        [CodedOutputStream.computeInt64Size(1, lease.id())
                                + CodedOutputStream.computeInt64Size(2, seconds)];
        var out = CodedOutputStream.newInstance(bytes);
        out.writeInt64(1, lease.id());
        out.writeInt64(2, seconds);
        out.flush();
        return bytes;
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
