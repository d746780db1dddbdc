package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.files.RevisionFileReport;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.MemoryDisk;
import io.balsa.raft.log.snapshot.CorruptSnapshotException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

class RevisionFilesCheckTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 0);
    private static final int ROUNDS = 2_000;
    private static final int[] LENGTHS = {0, -1, 1 << 16, 1 << 24, Integer.MAX_VALUE};

    /// Within the first value of the first file.
    private static final int FIRST_VALUE = 60;

    private final Disk disk = new MemoryDisk();
    private final LoggedStore store = new LoggedStore(new KvStore(disk, LoggedStore.TINY));
    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));
    private byte[] snapshot;
    private String oldest;

    @BeforeEach
    void write() throws IOException {
        for (var i = 0; i < 60; i++) {
            store.put("key-" + i % 40, ("value " + i).repeat(15));
        }
        snapshot = store.checkpointAndClean();
        oldest = disk.list().getFirst();
    }

    private void verify(Disk files, long bytesMax) throws IOException {
        new RevisionFilesCheck(files, bytesMax).verify(new ByteArrayInputStream(snapshot));
    }

    private byte[] read(String name) throws IOException {
        try (var file = disk.open(name)) {
            var bytes = new byte[(int) file.size()];
            file.read(0, ByteBuffer.wrap(bytes));
            return bytes;
        }
    }

    private void flipABit(String name) throws IOException {
        var flipped = new byte[] {(byte) (read(name)[FIRST_VALUE] ^ 1)};
        disk.open(name).write(FIRST_VALUE, ByteBuffer.wrap(flipped));
    }

    private void applyACommandThatNeedsTheFirstValueOf(String key) {
        assertThatThrownBy(() -> store.apply(new Put(Bytes.of(key), null, 0L, false)))
                .isInstanceOf(ValueUnavailableException.class);
    }

    @Test
    void rejectsAGapWithoutReadingAnyBlock() throws IOException {
        disk.delete(oldest);

        assertThatThrownBy(() -> verify(disk, 0))
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining("revision 2 is in no intact file")
                .hasMessageContaining("restore a backup");
    }

    @Test
    void leavesOldFilesToTheScrub() throws IOException {
        flipABit(oldest);

        verify(disk, 1);
        assertThatThrownBy(() -> verify(disk, Long.MAX_VALUE))
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining(oldest);
    }

    @Test
    void verifiesTheFileOfAValueThatACommandNeeded() throws IOException {
        var damaged = damageAFileWithLatestValues();

        assertThatThrownBy(() -> verify(disk, 0))
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining(damaged);
    }

    @Test
    void keepsAFileThatWasUnreadableOnlyForAWhile() throws IOException {
        flipABit(damageAFileWithLatestValues());

        verify(disk, 0);
        new KvStore(disk, LoggedStore.TINY).restore(new ByteArrayInputStream(snapshot));
        assertThat(disk.list()).noneMatch(name -> name.endsWith(".suspect"));
    }

    @Test
    void aStartKeepsADamagedValueInTheTailButAToolReportsIt() throws IOException {
        flipABit(tail());

        var restarted = start();

        assertThat(restarted.upkeep().statistics().damaged()).hasSize(1);
        assertThat(restarted.revision()).isEqualTo(store.store.revision());
        assertThatThrownBy(() -> verify(disk, 0)).isInstanceOf(CorruptSnapshotException.class);
    }

    @Test
    void aStartRejectsADamagedValueInTheTailThatACommandNeeded() throws IOException {
        var firstRevision = Long.parseLong(tail().replace(".tail", ""));
        flipABit(tail());
        var restarted = new LoggedStore(start());
        var keepValue = new Put(Bytes.of("key-" + (firstRevision - 2) % 40), null, 0L, false);
        assertThatThrownBy(() -> restarted.apply(keepValue))
                .isInstanceOf(ValueUnavailableException.class);

        assertThatThrownBy(this::start)
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining(tail());
    }

    /// If the restore scanned the tail again, it would find the damage.
    @Test
    void aStartScansTheTailOnce() throws IOException {
        var restarted = new KvStore(disk, LoggedStore.TINY);
        RevisionFilesCheck.atStartup(restarted).verify(new ByteArrayInputStream(snapshot));
        flipABit(tail());

        restarted.restore(new ByteArrayInputStream(snapshot));

        assertThat(restarted.upkeep().statistics().damaged()).isEmpty();
    }

    private String tail() throws IOException {
        return disk.list().stream().filter(name -> name.endsWith(".tail")).findAny().orElseThrow();
    }

    private KvStore start() throws IOException {
        var restarted = new KvStore(disk, LoggedStore.TINY);
        RevisionFilesCheck.atStartup(restarted).verify(new ByteArrayInputStream(snapshot));
        restarted.restore(new ByteArrayInputStream(snapshot));
        return restarted;
    }

    /// Damages a file, and applies a command that needs the damaged value.
    private String damageAFileWithLatestValues() throws IOException {
        var name = disk.list().get(2);
        var firstRevision = Long.parseLong(name.substring(0, name.indexOf('-')));
        flipABit(name);
        applyACommandThatNeedsTheFirstValueOf("key-" + (firstRevision - 2));
        return name;
    }

    @Test
    void quarantinesOnlyTheFilesOfTheStore() throws IOException {
        damageAFileWithLatestValues();
        var expected =
                new ArrayList<>(disk.list().stream().map(name -> name + ".damaged").toList());
        disk.create("0000000001.log", 1).close();
        expected.add("0000000001.log");

        new RevisionFilesCheck(disk, 0).quarantine();

        assertThat(disk.list()).containsExactlyInAnyOrderElementsOf(expected);
    }

    /// `-Dmutations.seconds=3600` fuzzes for an hour.
    @Test
    void mutatedFilesAreRejectedOrServeTheSameValues() throws IOException {
        var expected = changes(store.store);
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        for (var round = 0L; round < ROUNDS || System.nanoTime() < end; round++) {
            var victim = disk.list().get(random.nextInt(disk.list().size()));
            var bytes = mutated(read(victim));
            var copy = copyWith(victim, bytes);
            var isReported =
                    RevisionFileReport.of(copy).stream().anyMatch(it -> !it.corruption().isEmpty());
            if (Arrays.equals(bytes, read(victim))) {
                continue;
            }
            assertThat(isReported).isEqualTo(victim.endsWith(".rev"));
            assertThatThrownBy(() -> verify(copy, Long.MAX_VALUE))
                    .isInstanceOf(CorruptSnapshotException.class);
            try (var restarted = new KvStore(copy, LoggedStore.TINY)) {
                restarted.restore(new ByteArrayInputStream(snapshot));
                assertThat(changes(restarted)).isEqualTo(expected);
            } catch (IOException | ValueUnavailableException rejected) {
                assertThat(rejected).hasMessageMatching(".*(is damaged|no intact file).*");
            }
        }
    }

    private static List<KeyValue> changes(KvStore store) throws IOException {
        var changes = new ArrayList<KeyValue>();
        store.content().changes(change -> changes.add(change.loaded()));
        return changes;
    }

    private Disk copyWith(String victim, byte[] bytes) throws IOException {
        var copy = new MemoryDisk();
        for (var name : disk.list()) {
            copy.grow(name).append(ByteBuffer.wrap(name.equals(victim) ? bytes : read(name)));
        }
        return copy;
    }

    private byte[] mutated(byte[] bytes) {
        var place = random.nextInt(bytes.length - Integer.BYTES + 1);
        switch (random.nextInt(4)) {
            case 0 -> bytes[place] = (byte) random.nextInt();
            case 1 -> ByteBuffer.wrap(bytes).putInt(place, LENGTHS[random.nextInt(LENGTHS.length)]);
            case 2 -> Arrays.fill(bytes, place, random.nextInt(place, bytes.length), (byte) 0);
            default -> {
                return Arrays.copyOf(bytes, place);
            }
        }
        return bytes;
    }
}
