package io.balsa.benchmarks.disk;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.rocksdb.RocksLibrary;
import io.balsa.raft.rocksdb.RocksLogFiles;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;

/// Batches of entries of 256 bytes, as many as fit into a write of the given size.
enum LogTechnique implements Technique {
    SEGMENTED("segmented log, 256-byte entries") {
        @Override
        LogStore open(Path directory) throws IOException {
            return SegmentedLog.open(FileDisk.open(directory));
        }
    },
    ROCKSDB("RocksDB log, 256-byte entries") {
        @Override
        LogStore open(Path directory) throws IOException {
            RocksLibrary.load();
            return new RocksLogFiles(directory).open();
        }
    };

    private static final int PAYLOAD_BYTES = 256;
    private static final int RECORD_BYTES = 288;

    private final String title;

    LogTechnique(String title) {
        this.title = title;
    }

    abstract LogStore open(Path directory) throws IOException;

    @Override
    public String title() {
        return title;
    }

    @Override
    public Writing start(Path directory, int bytes) throws IOException {
        var log = open(directory);
        var payload = ByteBuffer.allocate(PAYLOAD_BYTES);
        for (var i = 0; i < PAYLOAD_BYTES; i++) {
            payload.put(i, (byte) (i * 31 + 7));
        }
        return new Batches(log, payload, Math.max(1, bytes / RECORD_BYTES));
    }

    private static final class Batches implements Writing {
        private final LogStore log;
        private final ByteBuffer payload;
        private final int count;
        private long lastIndex;

        Batches(LogStore log, ByteBuffer payload, int count) {
            this.log = log;
            this.payload = payload;
            this.count = count;
        }

        @Override
        public void write() throws IOException {
            var entries = new ArrayList<Entry>(count);
            for (var i = 1; i <= count; i++) {
                var id = new EntryId(1, lastIndex + i);
                entries.add(new Entry(id, Entry.Kind.COMMAND, payload));
            }
            log.write(new LogWrite(null, lastIndex, entries));
            lastIndex += count;
        }

        @Override
        public void close() throws IOException {
            log.close();
        }
    }
}
