package io.balsa.kv.store.files;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.DiskFile;
import io.balsa.raft.log.disk.GrowingFile;
import io.balsa.raft.spi.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Appends records to a file through a buffer, and serves reads of them meanwhile.
///
/// A full disk is not an error for [#append], because a committed command must be applied: the
/// records wait in the buffer. Few can follow, since the Raft log is on the same disk.
///
/// Thread-safe, but only one thread at a time may call [#sync] or [#finish]. They do not hold the
/// lock during an fsync.
final class RevisionWriter {
    private static final int FLUSH_BYTES = 64 << 10;
    private static final int IDLE_BYTES_MAX = 4 << 20;
    private static final int BUFFER_BYTES_MAX = 64 << 20;

    private final Disk disk;
    private final FileName revisions;
    private final String name;
    private final BlockTable table;

    private @Nullable GrowingFile file;
    private @Nullable DiskFile reader;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /// The bytes before this position are in the file, the others in the buffer.
    private long flushed;

    /// Negative before the first fsync.
    private volatile long synced = -1;

    /// After a failed fsync, nothing can prove that earlier records are durable.
    private volatile @Nullable IOException failure;

    /// Continues a file after the records of `table`, and discards whatever follows them. Does not
    /// touch the disk before the first flush.
    RevisionWriter(Disk disk, FileName revisions, String suffix, BlockTable table) {
        this.revisions = revisions;
        this.disk = disk;
        this.name = revisions.with(suffix);
        this.table = table;
        this.flushed = table.end();
    }

    BlockTable table() {
        return table;
    }

    /// Whether an fsync has failed, so that the file can never become durable.
    boolean hasFailed() {
        return failure != null;
    }

    long unsyncedBytes() {
        return table.end() - Math.max(synced, 0);
    }

    synchronized void append(KeyChange change, boolean isLast) throws IOException {
        var start = reserve(ChangeFormat.bytesMax(change));
        var revision = change.keyValue().modRevision();
        var subRevision =
                change.isDelete()
                        ? table.nextSubRevision(revision)
                        : change.keyValue().subRevision();
        ChangeFormat.put(buffer, revisions.place(flushed + start), change, subRevision, isLast);
        table.add(revision, subRevision, buffer.position() - start);
        flushIfDue();
    }

    /// Copies the current record of `source`.
    synchronized void append(ChangeReader source) throws IOException {
        var record = source.record();
        var start = reserve(record.remaining());
        buffer.put(record);
        ChangeFormat.seal(buffer, start, buffer.getInt(start), revisions.place(flushed + start));
        table.add(source);
        flushIfDue();
    }

    synchronized void appendGap(ValueAddress.Range gap) throws IOException {
        var start = reserve(ChangeFormat.GAP_BYTES_MAX);
        ChangeFormat.putGap(buffer, revisions.place(flushed + start), gap);
        table.addGap(gap, buffer.position() - start);
    }

    /// Makes room in the buffer, and returns its position.
    private int reserve(int bytes) throws IOException {
        checkUsable();
        if (buffer.remaining() < bytes) {
            var capacity = Math.max(buffer.position() + bytes, 2 * buffer.position());
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer.position();
    }

    private void checkUsable() throws IOException {
        if (failure != null) {
            throw new IOException(
                    "an fsync of %s has failed: %s".formatted(name, failure.getMessage()), failure);
        }
    }

    private void flushIfDue() throws IOException {
        try {
            if (buffer.position() >= FLUSH_BYTES) {
                flush();
            }
        } catch (DiskFullException full) {
            if (buffer.position() > BUFFER_BYTES_MAX) {
                throw full;
            }
        }
    }

    /// Writes the buffer to the file, after cutting off what a failed write has left.
    synchronized GrowingFile flush() throws IOException {
        checkUsable();
        if (file == null) {
            file = disk.grow(name);
        }
        if (reader == null) {
            reader = disk.open(name);
        }
        if (file.size() > flushed) {
            file.truncate(flushed);
        }
        if (buffer.position() > 0) {
            file.append(buffer.slice(0, buffer.position()));
            flushed += buffer.position();
            buffer = buffer.capacity() > IDLE_BYTES_MAX ? ByteBuffer.allocate(0) : buffer.clear();
        }
        return file;
    }

    /// Fills `target` from `position` on, as far as the file goes.
    void read(long position, ByteBuffer target) throws IOException {
        DiskFile source;
        int inFile;
        synchronized (this) {
            source = reader;
            inFile = Math.clamp(flushed - position, 0, target.remaining());
            if (inFile < target.remaining()) {
                target.put(
                        inFile,
                        buffer,
                        (int) (position + inFile - flushed),
                        target.remaining() - inFile);
            }
        }
        var fromFile = target.slice(0, inFile);
        if (inFile > 0) {
            requireNonNull(source).read(position, fromFile);
        }
        target.position(fromFile.hasRemaining() ? fromFile.position() : target.limit());
    }

    /// Makes all records durable.
    void sync() throws IOException {
        var end = table.end();
        if (end > synced) {
            sync(flush());
            synced = end;
        }
    }

    private void sync(GrowingFile flushedFile) throws IOException {
        try {
            flushedFile.sync();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /// Appends the block table, and durably renames the file. Can be retried if the disk was full.
    ///
    /// @return the file, open for reading
    DiskFile finish(String finalName) throws IOException {
        var complete = flush();
        complete.append(table.encode());
        sync(complete);
        disk.rename(name, finalName);
        complete.close();
        synchronized (this) {
            return requireNonNull(reader);
        }
    }

    /// Closes the file without writing the buffer.
    synchronized void close() throws IOException {
        try (var _ = file;
                var _ = reader) {
            failure = new IOException("the file is closed");
        }
    }
}
