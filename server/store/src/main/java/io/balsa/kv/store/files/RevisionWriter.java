package io.balsa.kv.store.files;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueAddress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// Appends records to a file through a buffer, and serves reads of them meanwhile.
///
/// Thread-safe, but only one thread at a time may call [#sync] or [#finish]. Appending a change and
/// reading the buffer never wait for the disk.
final class RevisionWriter {
    static final int CHUNK_BYTES = 64 << 10;

    /// Twice what usually waits for one write.
    private static final int SPARE_BYTES_MAX = 2 << 20;

    private final Disk disk;
    private final FileName revisions;
    private final String name;
    private final BlockTable table;

    /// Held while the buffer is written, and taken before this object's lock.
    private final Object flushLock = new Object();

    private volatile @Nullable GrowingFile file;
    private volatile @Nullable DiskFile reader;

    /// Whole records, by the position of each chunk in the file. Only the last one grows.
    private final NavigableMap<Long, ByteBuffer> buffer = new TreeMap<>();

    /// Written chunks. Reusing them is cheaper than having new ones zeroed and collected.
    private final Deque<ByteBuffer> spares = new ArrayDeque<>();

    private int spareBytes;

    /// The bytes before this position are in the file, the others in the buffer.
    private volatile long flushed;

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

    /// Only adds to the buffer.
    synchronized void append(KeyChange change, boolean isLast) throws IOException {
        var chunk = reserve(ChangeFormat.bytesMax(change));
        var start = chunk.position();
        var revision = change.keyValue().modRevision();
        var subRevision =
                change.isDelete()
                        ? table.nextSubRevision(revision)
                        : change.keyValue().subRevision();
        ChangeFormat.put(chunk, revisions.place(table.end()), change, subRevision, isLast);
        table.add(revision, subRevision, chunk.position() - start);
    }

    /// Copies the current record of `source`.
    void append(ChangeReader source) throws IOException {
        synchronized (this) {
            var record = source.record();
            var chunk = reserve(record.remaining());
            var start = chunk.position();
            ChangeFormat.seal(
                    chunk.put(record), start, chunk.getInt(start), revisions.place(table.end()));
            table.add(source);
        }
        if (table.end() - flushed >= CHUNK_BYTES) {
            flush();
        }
    }

    synchronized void appendGap(ValueAddress.Range gap) throws IOException {
        var chunk = reserve(ChangeFormat.GAP_BYTES_MAX);
        var start = chunk.position();
        ChangeFormat.putGap(chunk, revisions.place(table.end()), gap);
        table.addGap(gap, chunk.position() - start);
    }

    /// The last chunk, with room for this many bytes.
    private ByteBuffer reserve(int bytes) throws IOException {
        checkUsable();
        var last = buffer.lastEntry();
        if (last != null && last.getValue().remaining() >= bytes) {
            return last.getValue();
        }
        var chunk = emptyChunk(bytes);
        buffer.put(table.end(), chunk);
        return chunk;
    }

    /// A small file has small chunks.
    private ByteBuffer emptyChunk(int bytesMin) {
        for (var spare = spares.poll(); spare != null; spare = spares.poll()) {
            spareBytes -= spare.capacity();
            if (spare.capacity() >= bytesMin) {
                return spare.clear();
            }
        }
        return ByteBuffer.allocate(Math.max(bytesMin, (int) Math.min(table.end(), CHUNK_BYTES)));
    }

    private void checkUsable() throws IOException {
        if (failure != null) {
            throw new IOException(
                    "an fsync of %s has failed: %s".formatted(name, failure.getMessage()), failure);
        }
    }

    /// Like [#flush], but does nothing if the buffer is empty, as it is once the file is finished.
    void flushIfBehind() throws IOException {
        synchronized (flushLock) {
            if (flushed < table.end()) {
                flush();
            }
        }
    }

    /// Writes the buffer to the file, after cutting off what a failed write has left.
    GrowingFile flush() throws IOException {
        synchronized (flushLock) {
            checkUsable();
            var target = file == null ? disk.grow(name) : file;
            file = target;
            if (reader == null) {
                reader = disk.open(name);
            }
            if (target.size() > flushed) {
                target.truncate(flushed);
            }
            for (var end = table.end(); flushed < end; ) {
                var bytes = buffered(flushed);
                var size = bytes.remaining();
                target.append(bytes);
                onFlushed(size);
            }
            return target;
        }
    }

    /// From `position` to the end of its chunk.
    private synchronized ByteBuffer buffered(long position) {
        var chunk = requireNonNull(buffer.floorEntry(position));
        var offset = (int) (position - chunk.getKey());
        return chunk.getValue().slice(offset, chunk.getValue().position() - offset);
    }

    private synchronized void onFlushed(int bytes) {
        flushed += bytes;
        var written =
                flushed == table.end()
                        ? buffer
                        : buffer.headMap(requireNonNull(buffer.floorKey(flushed)));
        for (var chunk : written.values()) {
            if (chunk.capacity() >= CHUNK_BYTES
                    && spareBytes + chunk.capacity() <= SPARE_BYTES_MAX) {
                spares.push(chunk);
                spareBytes += chunk.capacity();
            }
        }
        written.clear();
    }

    /// Fills `target` from `position` on, as far as the file goes.
    void read(long position, ByteBuffer target) throws IOException {
        int inFile;
        synchronized (this) {
            inFile = Math.clamp(flushed - position, 0, target.remaining());
            for (var done = inFile; done < target.remaining(); ) {
                var bytes = buffered(position + done);
                var count = Math.min(bytes.remaining(), target.remaining() - done);
                Objects.checkIndex(0, count);
                target.put(done, bytes, 0, count);
                done += count;
            }
        }
        var fromFile = target.slice(0, inFile);
        if (inFile > 0) {
            requireNonNull(reader).read(position, fromFile);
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
        try {
            disk.rename(name, finalName);
        } catch (IOException e) {
            if (!disk.exists(name)) {
                failure = e; // It is renamed, but the fsync of the directory has failed.
            }
            throw e;
        }
        complete.close();
        return requireNonNull(reader);
    }

    /// Closes the file without writing the buffer.
    void close() throws IOException {
        try (var _ = file;
                var _ = reader) {
            failure = new IOException("the file is closed");
        }
    }
}
