package io.balsa.raft.testkit.contract;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;

class SegmentedLogCrashTest extends LogStoreCrashContract {
    @Override
    protected LogStore open(Disk disk) throws IOException {
        return SegmentedLog.open(disk, 4_096);
    }
}
