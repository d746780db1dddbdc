package io.balsa.raft.testkit.contract;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.spi.LogStore;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/// Uses segments so small that almost every test needs several.
class SegmentedLogTest extends LogStoreContract {
    private static final int SEGMENT_BYTES = 16_384;

    @TempDir private Path directory;

    @Override
    protected LogStore open() throws IOException {
        return SegmentedLog.open(FileDisk.open(directory), SEGMENT_BYTES);
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
