package io.balsa.server.kernel.snapshot;

import static io.balsa.server.kernel.snapshot.SnapshotWriter.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;

import io.balsa.base.disk.FileDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.snapshot.ChangeRows.RowKey;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.Role;
import io.balsa.wire.etcd.User;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/// Snapshots with a valid checksum and unusual content.
class SnapshotRangesTest {
    @TempDir private Path directory;

    private record Row(String bucket, ByteString key, ByteString value) {
        static Row of(String bucket, byte[] key, byte[] value) {
            return new Row(bucket, ByteString.copyFrom(key), ByteString.copyFrom(value));
        }
    }

    @Test
    void rejectsRevisionsAndVersionsOutOfRange() {
        expect("a revision is 9223372036854775807", put(Long.MAX_VALUE, 2, 1));
        expect("a revision is -1", put(-1, 2, 1));
        expect("revision 1 is out of order", put(1, 1, 1));
        expect("revision 2 is out of order", put(3, 2, 1), put(2, 2, 1));
        expect("a create revision is 3", put(2, 3, 1));
        expect("a create revision is 0", put(2, 0, 1));
        expect("the version of a key is 0", put(2, 2, 0));
        expect("the version of a key is", put(2, 2, Long.MAX_VALUE));
        expect("a revision is", compaction(SnapshotWriter.COMPACTED, Long.MAX_VALUE));
        expect("a revision is -2", compaction(SnapshotWriter.COMPACTED, -2));
        var beyondInt = new RowKey(2, 1L << 31, true).encoded();
        expect("a sub revision", Row.of(SnapshotWriter.CHANGES, beyondInt, new byte[0]));
    }

    @Test
    void rejectsLeasesOutOfRange() throws IOException {
        expect("the TTL of a lease is -1", lease(1, -1));
        expect("the TTL of a lease is", lease(1, Long.MAX_VALUE));
        expect("a lease has no ID", lease(0, 5));
        expect("the same ID", lease(1, 5), lease(1, 6));
    }

    @Test
    void rejectsUsersAndRolesThatWouldBeRestoredAsOthers() {
        var invalid = new byte[] {(byte) 0xff};
        var role = Role.newBuilder().setName(ByteString.copyFrom(invalid)).build().toByteArray();
        expect("not valid UTF-8", Row.of(UserRows.ROLES, invalid, role));
        expect("not valid UTF-8", user(invalid));
        expect("is empty", user(new byte[0]));
        var root = user(bytes("root"));
        expect("another name", new Row(UserRows.USERS, ByteString.copyFromUtf8("a"), root.value));
    }

    @Test
    void rejectsAuthSettingsOutOfRange() {
        var enabled = Row.of(UserRows.SETTINGS, bytes("authEnabled"), new byte[] {1});
        expect("without a user root", enabled);
        expect("without a user root", enabled, user(bytes("root")));
        expect("neither", Row.of(UserRows.SETTINGS, bytes("authEnabled"), new byte[] {3}));
        var revision = Row.of(UserRows.SETTINGS, bytes("authRevision"), number(Long.MAX_VALUE));
        expect("the auth revision is", revision);
    }

    @Test
    void hasNoHistoryBeforeACompactionThatEtcdHasBegun() throws IOException {
        var scheduled = compaction(SnapshotWriter.COMPACTION_SCHEDULED, 4);
        try (var snapshot = open(put(4, 2, 3), put(5, 2, 4), scheduled)) {
            assertThat(snapshot.compactedRevision()).isEqualTo(4);
        }
    }

    @Test
    void acceptsARevisionThatEtcdutlHasBumpedAndWatchesFromIt() throws Exception {
        var bumped = 1_000_000_002L;
        var empty =
                Row.of(SnapshotWriter.CHANGES, new RowKey(bumped, 0, false).encoded(), new byte[0]);
        var scheduled = compaction(SnapshotWriter.COMPACTION_SCHEDULED, bumped);
        var store = new KvStore();
        try (var snapshot = open(put(2, 2, 1), empty, scheduled)) {
            store.restore(snapshot);
        }
        assertThat(store.revision()).isEqualTo(bumped);
        assertThat(store.space().keyStats().keys()).isEqualTo(1);
        assertThat(store.changes().since(bumped, 1)).isEmpty();
    }

    private void expect(String message, Row... rows) {
        assertThatIOException()
                .isThrownBy(() -> {
                    try (var snapshot = open(rows)) {
                        var _ = snapshot.keyCount();
                    }
                })
                .withMessageContaining(message);
    }

    private static Row put(long revision, long createRevision, long version) {
        var value =
                KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setCreateRevision(createRevision)
                        .setModRevision(revision)
                        .setVersion(version);
        var key = new RowKey(revision, 0, false).encoded();
        return Row.of(SnapshotWriter.CHANGES, key, value.build().toByteArray());
    }

    private static Row compaction(String name, long revision) {
        return Row.of(SnapshotWriter.META, bytes(name), new RowKey(revision, 0, false).encoded());
    }

    private static Row lease(long id, long ttlSeconds) throws IOException {
        var value = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(value);
        out.writeInt64(1, id);
        out.writeInt64(2, ttlSeconds);
        out.flush();
        return Row.of(SnapshotWriter.LEASES, number(id), value.toByteArray());
    }

    private static Row user(byte[] name) {
        var user = User.newBuilder().setName(ByteString.copyFrom(name)).build();
        return Row.of(UserRows.USERS, name, user.toByteArray());
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private SnapshotFile open(Row... rows) throws IOException {
        var file = FileDisk.openReadOnly(write(rows));
        return SnapshotFile.open(file, Progress.IGNORED, Checksum.REQUIRED);
    }

    private Path write(Row... rows) throws IOException {
        var buckets = new TreeMap<String, BoltWriter.Bucket>();
        for (var first : List.of(rows)) {
            buckets.put(
                    first.bucket,
                    consumer -> {
                        for (var row : rows) {
                            if (row.bucket.equals(first.bucket)) {
                                consumer.take(row.key.toByteArray(), row.value.toByteArray());
                            }
                        }
                    });
        }
        var out = new ByteArrayOutputStream();
        new BoltWriter(buckets).writeTo(out);
        out.write(Sha256.digest().digest(out.toByteArray()));
        return Files.write(directory.resolve("snapshot"), out.toByteArray());
    }
}
