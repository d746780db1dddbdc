package io.balsa.kv.store.files;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// One revision file, finished or still being written. Reads are thread-safe and blocking.
final class RevisionFile {
    private volatile State state;
    private volatile boolean isDamaged;

    /// Loaded by the first read, so that a cold file costs neither time at startup nor memory.
    private volatile @Nullable BlockTable loadedTable;

    private sealed interface State {
        FileName name();
    }

    private record Growing(FileName name, RevisionWriter writer) implements State {}

    private record Finished(FileName name, DiskFile file, long bytes) implements State {}

    /// Revisions that the checkpoint needs, but that are in no file on the disk.
    private record Missing(FileName name) implements State {}

    /// Processes the records of a block.
    @FunctionalInterface
    interface BlockFunction<T extends @Nullable Object> {
        T apply(ChangeReader records) throws IOException;
    }

    private RevisionFile(State state) {
        this.state = state;
    }

    static RevisionFile open(Disk disk, FileName name, String suffix) throws IOException {
        var file = disk.open(name.with(suffix));
        return new RevisionFile(new Finished(name, file, file.size()));
    }

    static RevisionFile growing(FileName name, RevisionWriter writer) {
        return new RevisionFile(new Growing(name, writer));
    }

    static RevisionFile missing(FileName name) {
        var file = new RevisionFile(new Missing(name));
        file.markDamaged();
        return file;
    }

    boolean isMissing() {
        return state instanceof Missing;
    }

    /// Null unless it is a finished file on the disk.
    @Nullable DiskFile content() {
        return state instanceof Finished finished ? finished.file : null;
    }

    private IOException absence() {
        return new IOException(
                "the file of revisions %d to %d is missing"
                        .formatted(name().first(), name().last()));
    }

    FileName name() {
        return state.name();
    }

    boolean isFinished() {
        return !(state instanceof Growing);
    }

    boolean isDamaged() {
        return isDamaged;
    }

    void markDamaged() {
        isDamaged = true;
    }

    long bytes() {
        return switch (state) {
            case Growing(_, var writer) -> writer.table().end();
            case Finished finished -> finished.bytes;
            case Missing _ -> 0;
        };
    }

    /// The bytes that are not durable yet.
    long unsyncedBytes() {
        return state instanceof Growing(_, var writer) ? writer.unsyncedBytes() : 0;
    }

    /// The writer of a file that is not finished.
    RevisionWriter writer() {
        return ((Growing) state).writer;
    }

    /// Writes the records that are only in memory.
    void flush() throws IOException {
        if (state instanceof Growing(_, var writer)) {
            writer.flushIfBehind();
        }
    }

    /// No records will follow those of `revision`.
    void endAt(long revision) {
        state = new Growing(name().endingAt(revision), writer());
    }

    /// Makes the file durable and immutable.
    void finish() throws IOException {
        var writer = writer();
        var file = writer.finish(name().with(FileName.FINISHED));
        state = new Finished(name(), file, writer.table().fileBytes());
    }

    BlockTable table() throws IOException {
        if (state instanceof Growing(_, var writer)) {
            return writer.table();
        }
        var table = loadedTable;
        if (table == null) {
            table = readTable();
            loadedTable = table;
        }
        return table;
    }

    /// The table as it is on disk, without retaining it.
    BlockTable readTable() throws IOException {
        return switch (state) {
            case Growing(_, var writer) -> writer.table();
            case Finished(_, var file, var bytes) -> retrying(() -> BlockTable.read(file, bytes));
            case Missing _ -> throw absence();
        };
    }

    /// Reads a block, and passes it to `function`, which may be called twice.
    ///
    /// @param buffer is used if the block fits
    /// @throws IOException if the block is unreadable or corrupt. The file is then damaged
    <T extends @Nullable Object> T readBlock(
            BlockTable table, int block, ByteBuffer buffer, BlockFunction<T> function)
            throws IOException {
        var size = table.blockBytes(block);
        var bytes = size <= buffer.capacity() ? buffer : ByteBuffer.allocate(size);
        return retrying(() -> {
            read(table.position(block), bytes.clear().limit(size));
            if (bytes.hasRemaining()) {
                throw new CorruptFileException("it is truncated");
            }
            return function.apply(
                    new ChangeReader(bytes.flip(), name().place(table.position(block))));
        });
    }

    /// Verifies every checksum in a block, and returns its records.
    ChangeReader verifiedBlock(BlockTable table, int block) throws IOException {
        return verifiedBlock(table, block, ByteBuffer.allocate(0));
    }

    /// @param buffer holds the records if they fit
    ChangeReader verifiedBlock(BlockTable table, int block, ByteBuffer buffer) throws IOException {
        return readBlock(
                table,
                block,
                buffer,
                records -> {
                    while (records.next()) {
                        records.verifyValue();
                    }
                    return records.rewound();
                });
    }

    /// Verifies every checksum in the file.
    void verify() throws IOException {
        var table = readTable();
        var hash = 0;
        for (var block = 0; block < table.blocks(); block++) {
            for (var records = verifiedBlock(table, block); records.next(); ) {
                hash = BlockTable.hash(hash, records.revision(), records.subRevision());
            }
        }
        if (isFinished() && hash != table.addressHash()) {
            throw new CorruptFileException(
                    name() + " is damaged: it has other records than its table");
        }
    }

    /// Reads the whole file again. If it is damaged, its intact records are readable from now on,
    /// even those behind a bad one, or without a block table.
    void recheck() {
        try {
            try {
                verify();
                isDamaged = false;
                loadedTable = null;
            } catch (CorruptFileException _) {
                var file = content();
                loadedTable = file == null ? null : FileScan.table(file, name());
            }
        } catch (IOException _) {
            // It stays marked.
        }
    }

    /// Reads bytes without verifying them.
    void read(long position, ByteBuffer target) throws IOException {
        switch (state) {
            case Growing(_, var writer) -> writer.read(position, target);
            case Finished finished -> finished.file.read(position, target);
            case Missing _ -> throw absence();
        }
    }

    private interface Read<T extends @Nullable Object> {
        T run() throws IOException;
    }

    /// A fault may be transient, so only the second one marks the file as damaged.
    private <T extends @Nullable Object> T retrying(Read<T> read) throws IOException {
        try {
            return read.run();
        } catch (IOException first) {
            try {
                return read.run();
            } catch (IOException second) {
                isDamaged = true;
                var message = "%s is damaged: %s".formatted(name(), second.getMessage());
                throw first instanceof CorruptFileException
                                && second instanceof CorruptFileException
                        ? new CorruptFileException(message, first)
                        : new IOException(message, first);
            }
        }
    }

    void close() throws IOException {
        switch (state) {
            case Growing(_, var writer) -> writer.close();
            case Finished finished -> finished.file.close();
            case Missing _ -> {}
        }
    }
}
