package io.balsa.raft.log.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

class LogLenderTest {
    @TempDir private Path directory;

    /// Without a leader its last entry never changes, but it may still purge its log.
    @Test
    void stopsOfferingEntriesThatItCannotRead() throws IOException {
        var disk = FileDisk.open(directory);
        var files = new SegmentFiles(disk, 64 << 10);
        var id = new EntryId(1, 1);
        try (var log = files.open()) {
            var entry = new Entry(id, Entry.Kind.COMMAND, ByteBuffer.allocate(1));
            log.write(new LogWrite(null, 0, List.of(entry)));
        }
        var lender = new LogLender(files);
        var snapshots = DiskSnapshots.inMemory();
        assertThat(lender.describe(id, snapshots).spans()).hasSize(1);
        disk.delete("0000000001.log");

        assertThatIOException().isThrownBy(() -> lender.entries(id, 1));

        assertThat(lender.describe(id, snapshots).spans()).isEmpty();
    }
}
