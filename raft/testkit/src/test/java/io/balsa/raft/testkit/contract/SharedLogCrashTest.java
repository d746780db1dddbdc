package io.balsa.raft.testkit.contract;

import io.balsa.base.Disk;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;

class SharedLogCrashTest extends LogStoreCrashContract {
    @Override
    protected LogStore open(Disk disk) throws IOException {
        return GroupAmongOthers.open(disk, 4_096);
    }
}
