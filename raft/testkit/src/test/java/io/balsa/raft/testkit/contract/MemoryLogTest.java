package io.balsa.raft.testkit.contract;

import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.spi.LogStore;

class MemoryLogTest extends LogStoreContract {
    @Override
    protected LogStore open() {
        return new MemoryLog();
    }

    @Override
    protected boolean isDurable() {
        return false;
    }
}
