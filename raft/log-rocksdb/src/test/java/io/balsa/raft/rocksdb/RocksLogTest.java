package io.balsa.raft.rocksdb;

import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.testkit.contract.LogStoreContract;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class RocksLogTest extends LogStoreContract {
    @TempDir private Path directory;

    @Override
    protected LogStore open() throws IOException {
        RocksLibrary.load();
        return new CheckedLogStore(RocksLog.open(directory));
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
