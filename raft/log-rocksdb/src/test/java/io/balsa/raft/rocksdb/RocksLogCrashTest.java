package io.balsa.raft.rocksdb;

import io.balsa.raft.spi.LogStore;
import io.balsa.raft.testkit.contract.LogDirectoryCrashContract;

import java.io.IOException;
import java.nio.file.Path;

class RocksLogCrashTest extends LogDirectoryCrashContract {
    @Override
    protected LogStore open(Path directory) throws IOException {
        RocksLibrary.load();
        return new RocksLogFiles(directory).open();
    }
}
