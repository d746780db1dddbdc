package io.balsa.raft.rocksdb;

import io.balsa.raft.log.LogStore;
import io.balsa.raft.testkit.contract.LogFolderCrashContract;

import java.io.IOException;
import java.nio.file.Path;

class RocksLogCrashTest extends LogFolderCrashContract {
    @Override
    protected LogStore open(Path folder) throws IOException {
        RocksLibrary.load();
        return new RocksLogFiles(folder).open();
    }
}
