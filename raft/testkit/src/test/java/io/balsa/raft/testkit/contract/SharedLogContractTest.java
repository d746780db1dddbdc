package io.balsa.raft.testkit.contract;

import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.disk.FileDisk;

import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class SharedLogContractTest extends LogStoreContract {
    @TempDir private Path directory;

    @Override
    protected LogStore open() throws IOException {
        return GroupAmongOthers.open(FileDisk.open(directory), 32_768);
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
