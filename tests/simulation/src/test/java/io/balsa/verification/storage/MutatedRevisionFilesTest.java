package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.sun.management.ThreadMXBean;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.LatestInFiles;
import io.balsa.kv.store.files.OtherFiles;
import io.balsa.kv.store.files.RevisionFileReport;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// Mutates a member's revision files, and the files and manifests that another member serves. The
/// member starts, and its repair ends, with bounded allocation. Reads fail or are right, and once
/// the other member serves intact bytes, none fails.
///
/// `-Dmutations.seconds=3600` fuzzes for an hour.
class MutatedRevisionFilesTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 0);
    private static final long SEED = Long.getLong("mutations.seed", 1);
    private static final int ROUNDS = 60;
    private static final List<Command> LOG = Replica.randomLog(11, 100);
    private static final int[] LENGTHS = {0, -1, 1 << 16, 1 << 28, Integer.MAX_VALUE};
    private static final long ALLOCATED_BYTES_MAX = 64 << 20;
    private static final int READS_MAX = 1_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Replica replica = new Replica(LOG, 0);
    private final Replica other = new Replica(LOG, 0);
    private int reads;

    /// The other member's files are not cleaned, and end at other revisions.
    @BeforeEach
    void write() throws IOException {
        replica.runThrough(LOG.size());
        replica.checkpoint();
        other.applyThrough(7);
        other.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();
        other.applyThrough(LOG.size());
    }

    @Test
    void areReadCorrectlyOrNotAtAllAndAreRepaired() throws Exception {
        var expected = readable();
        var putBack = replica.disk.copy();
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        var unrepaired = 0;
        for (var round = 0L; round < ROUNDS || System.nanoTime() < end; round++) {
            putBack.run();
            mutateOwnFiles();
            reads = 0;
            var allocated = THREADS.getCurrentThreadAllocatedBytes();
            try {
                readAsOfflineToolsDo();
                replica.restart();
                assertThat(expected).containsAllEntriesOf(readable());
                replica.scrub();
                replica.rebuildEach(() -> List.of(new OtherFiles(this::serveMutated)));
                unrepaired += replica.store.upkeep().isDamaged() ? 1 : 0;
                assertThat(expected).containsAllEntriesOf(readable());
                assertThat(THREADS.getCurrentThreadAllocatedBytes() - allocated)
                        .isLessThan(ALLOCATED_BYTES_MAX);

                assertThat(replica.repair(other)).isEmpty();
                replica.restart();
                assertThat(readable()).isEqualTo(expected);
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(
                        "seed %d, round %d: %s".formatted(SEED, round, failure), failure);
            }
        }
        assertThat(unrepaired).isPositive();
    }

    @Test
    void anEndlessManifestFailsTheAttempt() throws IOException {
        replica.disk.delete(replica.disk.list().getFirst());
        replica.restart();
        OtherFiles.Reader endless =
                (_, _, bytes) -> {
                    assertThat(++reads).isLessThan(READS_MAX);
                    return completedFuture(ByteBuffer.allocate(bytes));
                };

        var outcome = replica.rebuildEach(() -> List.of(new OtherFiles(endless))).getFirst();

        assertThat(outcome.problems()).containsExactly("its list of files is too long");
    }

    private void readAsOfflineToolsDo() throws IOException {
        RevisionFileReport.of(replica.disk);
        try (var latest = new LatestInFiles()) {
            latest.add(replica.disk, true);
        }
    }

    /// The latest key-values, and the changes of each revision, as far as they can be read.
    private Map<String, Object> readable() throws CompactedRevisionException {
        var store = replica.store;
        var found = new HashMap<String, Object>();
        var latest = new ArrayList<KeyValue>();
        store.scan(KeyRange.ALL, latest::add);
        for (var keyValue : latest) {
            try {
                found.put(keyValue.key().text(), keyValue.loaded());
            } catch (ValueUnavailableException _) {
                // It is damaged.
            }
        }
        for (var revision = store.compactedRevision(); revision <= store.revision(); revision++) {
            try {
                var changes =
                        store.changes().since(revision, 1).stream()
                                .flatMap(it -> it.list().stream());
                found.put("" + revision, changes.map(it -> it.keyValue().loaded()).toList());
            } catch (ValueUnavailableException _) {
                // Its block is damaged.
            }
        }
        return found;
    }

    private CompletableFuture<ByteBuffer> serveMutated(String file, long position, int bytes) {
        assertThat(++reads).isLessThan(READS_MAX);
        var block = other.serve(file, position, bytes);
        return file.endsWith(".manifest") && random.nextBoolean()
                ? block
                : block.thenApply(this::mutated);
    }

    private void mutateOwnFiles() throws IOException {
        for (var name : replica.disk.list()) {
            try (var file = replica.disk.open(name)) {
                var bytes = ByteBuffer.allocate((int) file.size());
                file.read(0, bytes);
                bytes.flip();
                replica.disk.delete(name);
                if (random.nextInt(20) > 0) {
                    try (var copy = replica.disk.grow(name)) {
                        copy.append(random.nextBoolean() ? mutated(bytes) : bytes);
                        copy.sync();
                    }
                }
            }
        }
    }

    private ByteBuffer mutated(ByteBuffer intact) {
        var bytes = new byte[intact.remaining()];
        intact.get(bytes);
        for (var i = random.nextInt(1, 6); i > 0 && bytes.length > Integer.BYTES; i--) {
            // Half of them are near an end: in the first record's header, or in the block table.
            var places = bytes.length - Integer.BYTES + 1;
            var offset = random.nextInt(random.nextBoolean() ? places : Math.min(places, 24));
            var at = random.nextBoolean() ? offset : places - 1 - offset;
            var length = random.nextInt(Math.min(bytes.length - at, 300));
            switch (random.nextInt(8)) {
                case 0 -> bytes[at] = (byte) random.nextInt();
                case 1 -> bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
                case 2 -> bytes[at] = (byte) random.nextInt('0', '9' + 1);
                case 3 ->
                        ByteBuffer.wrap(bytes).putInt(at, LENGTHS[random.nextInt(LENGTHS.length)]);
                case 4 -> Arrays.fill(bytes, at, at + length, (byte) 0);
                case 5 -> bytes = Arrays.copyOf(bytes, at);
                case 6 -> bytes = Arrays.copyOf(bytes, bytes.length + length);
                default ->
                        System.arraycopy(
                                bytes, random.nextInt(bytes.length - length), bytes, at, length);
            }
        }
        return ByteBuffer.wrap(bytes);
    }
}
