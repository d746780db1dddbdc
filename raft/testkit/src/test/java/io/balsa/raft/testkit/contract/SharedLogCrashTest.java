package io.balsa.raft.testkit.contract;

import io.balsa.raft.log.LogStore;
import io.balsa.raft.log.disk.Disk;

import java.io.IOException;

class SharedLogCrashTest extends LogStoreCrashContract {
    @Override
    protected LogStore open(Disk disk) throws IOException {
        return GroupAmongOthers.open(disk, 4_096);
    }
}
