package io.balsa.benchmarks.group.bare;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;

/// Balsa's log. Shows the cost of entries that can be recovered and verified after a crash.
final class SegmentedJournal implements Journal {
    private static final int TERM = 1;

    private final SegmentedLog log;
    private long lastIndex;

    SegmentedJournal(Path directory, int number) throws IOException {
        log = SegmentedLog.open(FileDisk.open(directory.resolve("member-" + number)));
    }

    @Override
    public void append(ByteBuffer commands) throws IOException {
        var keepThrough = lastIndex;
        var entries = new ArrayList<Entry>();
        while (commands.hasRemaining()) {
            var length = commands.getInt();
            var command = commands.slice(commands.position(), length);
            commands.position(commands.position() + length);
            entries.add(new Entry(new EntryId(TERM, ++lastIndex), Entry.Kind.COMMAND, command));
        }
        log.write(new LogWrite(null, keepThrough, entries));
        PreallocatedJournal.SYNCS.increment();
    }
}
