package io.balsa.server.kernel.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.base.disk.FileDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.AuthChange.AddRole;
import io.balsa.kv.store.auth.AuthChange.AddUser;
import io.balsa.kv.store.auth.AuthChange.Enable;
import io.balsa.kv.store.auth.AuthChange.GrantPermission;
import io.balsa.kv.store.auth.AuthChange.GrantRole;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.auth.AuthRole.Permission.Access;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.KvHash;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// `tests/compatibility/etcdctl/snapshot.sh` checks that etcd reads these files.
class SnapshotFileTest {
    private static final int KEYS = 300;
    private static final long LEASE = 1_000_000_007;

    private final Random random = new Random(7);
    private final KvStore store = new KvStore();
    private long index = 1;

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 400, 900})
    void hasEverythingThatAStoreHolds(long compactedRevision) throws Exception {
        write(1_000);
        if (compactedRevision > 0) {
            apply(new Command.Compact(compactedRevision));
        }
        var restored = new KvStore();

        try (var snapshot = open(save())) {
            assertThat(snapshot.cluster()).isEqualTo(17);
            assertThat(snapshot.checksum()).hasSize(64);
            restored.restore(snapshot);
        }

        assertThatTheSame(restored);
        for (var key = 0; key < KEYS; key++) {
            assertThat(restored.history(key(key), KvStore.HISTORY_MAX).result())
                    .isEqualTo(store.history(key(key), KvStore.HISTORY_MAX).result());
        }
    }

    @Test
    void keepsALeaseRevokedWhoseKeysAreStillBeingDeleted() throws Exception {
        apply(new GrantLease(LEASE, 60_000));
        for (var key = 0; key <= KvStore.REVOKE_KEYS_MAX; key++) {
            apply(CommandFormat.encode(new Put(key(key), Bytes.EMPTY, LEASE, false)));
        }
        apply(new Command.RevokeLease(LEASE));
        var restored = new KvStore();

        try (var snapshot = open(save())) {
            restored.restore(snapshot);
        }

        assertThat(restored.content().leases()).singleElement().matches(Lease::isRevoked);
        assertThat(restored.leaseKeys(LEASE, Bytes.EMPTY, 100)).hasSize(1);
    }

    @Test
    void hasTheKeyValuesOfEachRevisionInRevisionOrder() throws Exception {
        write(300);
        for (var i = 0; i < KEYS; i++) {
            apply(CommandFormat.encode(new Put(key(random.nextInt(KEYS)), key(i), 0L, false)));
        }
        apply(new Command.Compact(store.revision()));
        write(20);
        var file = save();

        var content = store.content();
        var restored = new KvStore();
        try (var snapshot = open(file)) {
            assertThat(snapshot.keyCount()).isEqualTo(store.space().keyStats().keys());
            for (var at : List.of(store.compactedRevision(), store.revision())) {
                assertThat(KvHash.of(snapshot, at, Progress.IGNORED))
                        .isEqualTo(KvHash.of(content, at, Progress.IGNORED));
                assertThat(list(consumer -> snapshot.keyValuesAt(at, consumer)))
                        .isEqualTo(list(consumer -> content.keyValuesAt(at, consumer)));
            }
            restored.restore(snapshot);
        }
        assertThatTheSame(restored);
    }

    @Test
    void reportsTheProgressOfEachPass() throws Exception {
        write(1_000);
        var parts = new TreeMap<String, List<Double>>();
        Progress progress =
                (step, part) -> parts.computeIfAbsent(step, _ -> new ArrayList<>()).add(part);
        try (var snapshot = open(save(progress), progress)) {
            assertThat(snapshot.keyCount()).isEqualTo(store.space().keyStats().keys());
        }
        assertThat(parts)
                .containsKeys("checking", "reading", "measuring", "writing", "reading the keys of");
        for (var ofStep : parts.values()) {
            assertThat(ofStep).isSorted();
            assertThat(ofStep.getLast()).isBetween(0.7, 1.0);
        }
    }

    /// Each of these keys fills most of a page, so the tree has many levels.
    @Test
    void holdsADeepTree() throws Exception {
        var keys = IntStream.range(0, 37).mapToObj(i -> Bytes.of("%03000d".formatted(i))).toList();
        var buckets = new TreeMap<String, BoltWriter.Bucket>();
        buckets.put(
                "deep",
                consumer -> {
                    for (var key : keys) {
                        consumer.take(key.array(), new byte[1]);
                    }
                });
        var file = directory.resolve("deep");
        try (var out = Files.newOutputStream(file)) {
            new BoltWriter(buckets).writeTo(out);
        }
        var found = new ArrayList<Bytes>();
        try (var reader = new BoltReader(FileDisk.openReadOnly(file))) {
            reader.forEach("deep", (key, _) -> found.add(Bytes.owning(key)));
        }
        assertThat(found).isEqualTo(keys);
    }

    @Test
    void holdsAnEmptyStore() throws Exception {
        var restored = new KvStore();
        try (var snapshot = open(save())) {
            restored.restore(snapshot);
        }
        assertThatTheSame(restored);
    }

    /// Otherwise a restored cluster would be open to anyone.
    @Test
    void restoresUsersWithAuthenticationEnabled() throws Exception {
        apply(new ChangeAuth(new AddUser("root", "some hash")));
        apply(new ChangeAuth(new AddUser("cert", "")));
        apply(new ChangeAuth(new GrantRole("root", "root")));
        apply(new ChangeAuth(new AddRole("some")));
        var keys = new KeyRange(Bytes.of("a"), Bytes.of("b"));
        apply(new ChangeAuth(new GrantPermission("some", new Permission(Access.WRITE, keys))));
        apply(new ChangeAuth(new Enable(Bytes.of("secret"))));
        var file = save();
        var restored = new KvStore();
        try (var snapshot = open(file)) {
            restored.restore(snapshot);
        }

        assertThat(restored.auth().isEnabled()).isTrue();
        assertThat(restored.auth().roles()).isEqualTo(store.auth().roles());
        assertThat(restored.auth().users().values())
                .extracting(User::name, User::passwordHash, User::roles)
                .containsExactly(
                        tuple("cert", "", Set.of()), tuple("root", "some hash", Set.of("root")));
        assertThat(restored.auth().tokenKey())
                .as("a backup cannot sign tokens")
                .isEqualTo(Bytes.EMPTY);
        var another = new KvStore();
        try (var snapshot = open(file)) {
            another.restore(snapshot);
        }
        assertThat(another.stateDigest()).isEqualTo(restored.stateDigest());
    }

    private void assertThatTheSame(KvStore restored) throws IOException {
        var now = store.content();
        var then = restored.content();
        assertThat(then.revision()).isEqualTo(now.revision());
        assertThat(then.compactedRevision()).isEqualTo(now.compactedRevision());
        assertThat(then.leases())
                .extracting(Lease::id, Lease::ttlMillis)
                .isEqualTo(
                        now.leases().stream()
                                .map(lease -> tuple(lease.id(), lease.ttlMillis()))
                                .toList());
        assertThat(list(then::keyValues)).isEqualTo(list(now::keyValues));
        assertThat(list(then::changes)).isEqualTo(list(now::changes));
        assertThat(restored.leaseKeys(LEASE, Bytes.EMPTY, 100))
                .isEqualTo(store.leaseKeys(LEASE, Bytes.EMPTY, 100));
    }

    @FunctionalInterface
    private interface Source {
        void pass(Consumer<KeyValue> consumer) throws IOException;
    }

    private static List<KeyValue> list(Source source) throws IOException {
        var list = new ArrayList<KeyValue>();
        source.pass(list::add);
        return list;
    }

    @Test
    void isRejectedWithAnyFlippedBit() throws Exception {
        write(20);
        var file = save();
        var bytes = Files.readAllBytes(file);
        for (var i = 0; i < 200; i++) {
            var corrupt = bytes.clone();
            corrupt[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, corrupt);

            assertThatThrownBy(() -> open(file))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("it is corrupt: SHA-256 mismatch");
        }
        Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
        assertThatThrownBy(() -> open(file).keyValues(_ -> {})).isInstanceOf(IOException.class);
    }

    @Test
    void isRejectedWithAnyOtherLength() throws Exception {
        write(5);
        var file = save();
        var bytes = Files.readAllBytes(file);
        Files.write(file, new byte[BoltFormat.PAGE_BYTES], StandardOpenOption.APPEND);
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (var length = channel.size(); length >= 0; length--) {
                channel.truncate(length);
                if (length != bytes.length) {
                    assertThatIOException().isThrownBy(() -> open(file));
                }
                if (length < bytes.length && length != bytes.length - Sha256.BYTES) {
                    assertThatIOException().isThrownBy(() -> openDatabase(file));
                }
            }
        }
    }

    private static SnapshotFile open(Path file) throws IOException {
        return open(file, Progress.IGNORED);
    }

    private static SnapshotFile open(Path file, Progress progress) throws IOException {
        return SnapshotFile.open(FileDisk.openReadOnly(file), progress, Checksum.REQUIRED);
    }

    private static SnapshotFile openDatabase(Path file) throws IOException {
        return SnapshotFile.open(FileDisk.openReadOnly(file), Progress.IGNORED, Checksum.OPTIONAL);
    }

    /// A copied database has no checksum, so anything may be in it.
    @Test
    void aCorruptDatabaseCausesAnErrorAtWorst() throws Exception {
        write(200);
        apply(new Command.Compact(50));
        var file = save();
        var bytes = Files.readAllBytes(file);
        var rejected = 0;
        for (var i = 0; i < 2_000; i++) {
            var corrupt = Arrays.copyOf(bytes, bytes.length - Sha256.BYTES);
            for (var flips = random.nextInt(4); flips >= 0; flips--) {
                // Mostly in the page headers, where the numbers are.
                var page = random.nextInt(corrupt.length / BoltFormat.PAGE_BYTES);
                var place = random.nextInt(random.nextBoolean() ? 64 : BoltFormat.PAGE_BYTES);
                corrupt[page * BoltFormat.PAGE_BYTES + place] = (byte) random.nextInt(256);
            }
            Files.write(file, corrupt);
            try (var snapshot = openDatabase(file)) {
                snapshot.leases();
                snapshot.keyValues(_ -> {});
                snapshot.changes(_ -> {});
            } catch (IOException expected) {
                assertThat(expected).hasMessageNotContaining("null");
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    /// Otherwise a small file could name the same bytes thousands of times.
    @Test
    void rejectsEntriesThatOverlap() throws Exception {
        var file = save();
        var bytes = Files.readAllBytes(file);
        var database = Arrays.copyOf(bytes, bytes.length - Sha256.BYTES);
        var numbers = ByteBuffer.wrap(database).order(ByteOrder.LITTLE_ENDIAN);
        var firstValueSize = 3 * BoltFormat.PAGE_BYTES + BoltFormat.HEADER_BYTES + 12;
        numbers.putInt(firstValueSize, 3_000)
                .putInt(firstValueSize + BoltFormat.ELEMENT_BYTES, 3_000);
        Files.write(file, database);
        assertThatThrownBy(() -> openDatabase(file)).hasMessageContaining("overlap");
    }

    @Test
    void rejectsOtherFiles() throws Exception {
        var file = directory.resolve("text");
        Files.writeString(file, "not an etcd or Balsa snapshot".repeat(1_000));

        assertThatThrownBy(() -> open(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("it is not an etcd or Balsa snapshot");
    }

    private void write(int commands) {
        for (var lease = 1; lease <= 5; lease++) {
            apply(new GrantLease(lease * LEASE, lease * 1_000L));
        }
        for (var i = 0; i < commands; i++) {
            var key = key(random.nextInt(KEYS));
            var value = new byte[random.nextInt(random.nextInt(50) == 0 ? 20_000 : 100)];
            random.nextBytes(value);
            var lease = random.nextInt(6) * LEASE;
            Operation operation =
                    random.nextInt(5) == 0
                            ? new DeleteRange(new KeyRange(key, key(KEYS)), false)
                            : new Put(key, Bytes.owning(value), lease, false);
            apply(CommandFormat.encode(operation));
        }
    }

    private static Bytes key(int number) {
        return Bytes.of("key %04d".formatted(number));
    }

    private void apply(Command command) {
        apply(CommandFormat.encode(command));
    }

    private void apply(ByteBuffer command) {
        var _ = store.apply(new EntryId(1, ++index), command).result();
    }

    private Path save() throws IOException {
        return save(Progress.IGNORED);
    }

    private Path save(Progress progress) throws IOException {
        var file = directory.resolve("snapshot");
        var writer = new SnapshotWriter(store.content(), 17, new EntryId(3, index), progress);
        try (var out = Files.newOutputStream(file)) {
            writer.writeTo(out);
            assertThat(file).hasSize(writer.bytes());
        }
        return file;
    }
}
