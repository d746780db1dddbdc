package io.balsa.benchmarks.group.bare;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/// A preallocated file that is overwritten in a circle: the cheapest way to write durably.
final class PreallocatedJournal implements Journal {
    private static final int BYTES = 256 << 20;
    private static final int CHUNK_BYTES = 1 << 20;

    /// The number of fsyncs of all journals in this process.
    static final LongAdder SYNCS = new LongAdder();

    private final FileChannel channel;
    private long end;

    PreallocatedJournal(Path directory, int number) throws IOException {
        var path = directory.resolve("member-" + number);
        try (var filling = FileChannel.open(path, CREATE, WRITE)) {
            var zeros = ByteBuffer.allocateDirect(CHUNK_BYTES);
            for (var filled = 0L; filled < BYTES; filled += CHUNK_BYTES) {
                filling.write(zeros.clear());
            }
            filling.force(true);
        }
        channel = FileChannel.open(path, WRITE, DSYNC);
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        if (end + bytes.remaining() > BYTES) {
            end = 0;
        }
        while (bytes.hasRemaining()) {
            end += channel.write(bytes, end);
        }
        SYNCS.increment();
    }
}
