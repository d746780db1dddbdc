package io.balsa.raft.testkit.contract;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;

class SharedLogContractTest extends LogStoreContract {
    private final MemoryDisk disk = new MemoryDisk();

    @Override
    protected LogStore open() throws IOException {
        return GroupAmongOthers.open(disk, 32_768);
    }

    @Override
    protected boolean isDurable() {
        return true;
    }
}
