package io.balsa.raft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.Comparator.naturalOrder;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

class RocksLogFilesTest {
    private static final Ballot BALLOT = new Ballot(3, MemberId.of(2));

    @TempDir private Path directory;

    private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
    private RocksLogFiles files = new RocksLogFiles(Path.of("unused"));

    @BeforeEach
    void create() throws IOException {
        RocksLibrary.load();
        files = new RocksLogFiles(directory.resolve("log"), freeBytes::get);
        try (var log = files.open()) {
            log.write(new LogWrite(BALLOT, 0, List.of(blank(1), blank(2))));
        }
    }

    private static Entry blank(long index) {
        return Entry.blank(new EntryId(1, index));
    }

    private Path database() {
        return directory.resolve("log/database");
    }

    /// Deletes the files whose names end like this.
    private void lose(String suffix) throws IOException {
        try (var lost = Files.list(database())) {
            for (var file : lost.filter(each -> each.toString().endsWith(suffix)).toList()) {
                Files.delete(file);
            }
        }
    }

    private MemberStores repair() throws IOException {
        return MemberStores.open(files, FileDisk.open(directory.resolve("snapshots")), true);
    }

    /// What looks like a torn write may be one that is in progress.
    @Test
    void aSecondOpenChangesNoFile() throws IOException {
        try (var _ = RocksLog.open(directory.resolve("log"));
                var all = Files.list(database())) {
            var wal =
                    all.filter(file -> file.toString().endsWith(".log"))
                            .max(naturalOrder())
                            .orElseThrow();
            var size = Files.size(Files.write(wal, new byte[] {1, 2, 3}, APPEND));

            assertThatThrownBy(() -> RocksLog.open(directory.resolve("log")))
                    .isInstanceOf(IOException.class);

            assertThat(wal).hasSize(size);
        }
        RocksLog.open(directory.resolve("log")).close();
    }

    @Test
    void rejectsWritesBeforeTheDiskIsFull() throws IOException {
        try (var log = files.open()) {
            freeBytes.set(RocksLog.FREE_BYTES_MIN - 1);
            var write = new LogWrite(null, 2, List.of(blank(3)));
            assertThatThrownBy(() -> log.write(write)).isInstanceOf(DiskFullException.class);

            assertThat(log.read(1, 3, 0)).hasSize(2);
            log.purge(new EntryId(1, 1));

            freeBytes.set(RocksLog.FREE_BYTES_MIN);
            log.write(write);
            assertThat(log.read(2, 3, 0)).containsExactly(blank(2), blank(3));
        }
    }

    @Test
    void givesBackTheSpaceOfPurgedEntries() throws Exception {
        var payload = ByteBuffer.allocate(10 << 20);
        try (var log = files.open()) {
            var large = new Entry(new EntryId(1, 3), Entry.Kind.COMMAND, payload);
            log.write(new LogWrite(null, 2, List.of(large)));
        }
        try (var log = files.open()) { // This writes it to a file.
            assertThat(bytes()).isGreaterThan(payload.capacity());
            // That file is compacted shortly afterwards to a level where it can be deleted.
            var deadline = System.nanoTime() + SECONDS.toNanos(30);
            for (var last = 3; bytes() > payload.capacity(); last++) {
                assertThat(System.nanoTime()).isLessThan(deadline);
                log.write(new LogWrite(null, last, List.of(blank(last + 1))));
                log.purge(new EntryId(1, last + 1));
            }
        }
    }

    private long bytes() throws IOException {
        try (var stored = Files.list(database())) {
            return stored.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void cannotBeReadOnceClosed() throws IOException {
        var log = files.open();
        log.close();
        assertThatThrownBy(() -> log.read(1, 2, 0)).hasMessageContaining("closed");
        log.close();
    }

    @Test
    void noticesThatItsLatestWritesAreMissing() throws IOException {
        lose(".log");
        assertThatThrownBy(files::open)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("write-ahead log is missing");
    }

    @Test
    void beginsANewLogAndRemembersTheLoss() throws IOException {
        lose("CURRENT");
        try (var stores = repair()) {
            assertThat(stores.repairs()).singleElement().asString().contains("Quarantined");
            assertNew(stores.log(), Ballot.NONE.withCorruption(Ballot.UNKNOWN));
        }
        assertThat(directory.resolve("log/database.damaged")).exists();
        try (var stores = repair()) {
            assertThat(stores.repairs()).isEmpty();
            stores.log().write(new LogWrite(new Ballot(4, null), 0, List.of(blank(1))));
        }
        repair().close();
        assertThat(directory.resolve("log/database.damaged")).doesNotExist();
    }

    private static void assertNew(LogStore log, Ballot ballot) {
        assertThat(log.recovery().ballot()).isEqualTo(ballot);
        assertThat(log.recovery().log().isEmpty()).isTrue();
    }

    private EntryId lastEntry() throws IOException {
        try (var log = files.open()) {
            return log.recovery().log().lastEntry();
        }
    }

    @Test
    void keepsTheBallotAndTheEndIfTheyCanBeRead() throws IOException {
        var last = lastEntry();
        files.replace();
        try (var log = files.open()) {
            assertNew(log, BALLOT.withCorruption(last));
        }
    }

    @Test
    void remembersTheLossIfACrashInterruptsTheReplacement() throws IOException {
        var last = lastEntry();
        files.replace();
        Files.move(database(), directory.resolve("log/database.new"));
        try (var log = files.open()) {
            assertNew(log, BALLOT.withCorruption(last));
        }
    }

    @Test
    void createsTheLogAgainIfACrashInterruptedThat() throws IOException {
        lose("CURRENT");
        Files.move(database(), directory.resolve("log/database.new"));
        try (var log = files.open()) {
            assertNew(log, Ballot.NONE);
        }
    }

    @Test
    void rejectsALogThatMustNotBeUsed() throws IOException {
        try (var log = files.open()) {
            log.markUnusable("it has diverged");
        }
        assertThatThrownBy(files::open).hasMessageContaining("it has diverged");
        assertThatThrownBy(files::replace).hasMessageContaining("it has diverged");
    }
}
