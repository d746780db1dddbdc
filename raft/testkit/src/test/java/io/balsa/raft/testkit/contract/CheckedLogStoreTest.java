package io.balsa.raft.testkit.contract;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.spi.LogStore;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/// Checks that the run-time check reports nothing when the contract is kept.
class CheckedLogStoreTest extends LogStoreContract {
    @TempDir private Path directory;

    @Override
    protected LogStore open() throws IOException {
        return new CheckedLogStore(SegmentedLog.open(FileDisk.open(directory), 16_384));
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
