package io.balsa.kv.store.files;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueLoading.ValueSource;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Keeps the values that were recently written or read in a ring buffer. New values overwrite the
/// oldest, and a value that is used shortly before its turn is appended again.
///
/// The ring is allocated once. Values as objects would live just long enough to be promoted, and
/// fill the old generation with garbage at the rate of the writes.
///
/// A hit needs no lookup, because the index entry has the value's position, and no lock: a reader
/// copies the bytes, and then checks that the writer has not reached them. Thread-safe.
public final class ValueCache implements ValueSource {
    /// Small enough for G1 to treat a chunk as an ordinary object.
    private static final int CHUNK_BYTES_MAX = 64 << 10;

    /// A value is renewed if it is used within this last fraction of its time.
    private static final int RENEWAL_DIVISOR = 4;

    /// A larger value would push out hundreds of others, and a worker reads it in any case.
    private static final int VALUE_BYTES_MAX = 64 << 10;

    private static final long FIRST_POSITION = KeyValue.NOT_CACHED + 1;

    private final ValueSource files;
    private final int chunkBytes;
    private final long capacity;

    /// Each is allocated when the ring first reaches it.
    private final byte[][] chunks;

    private final LongAdder misses = new LongAdder();

    /// The position after the newest value, which may still be being copied. Positions never wrap.
    private volatile long end = FIRST_POSITION;

    public ValueCache(ValueSource files, long bytesMax) {
        this.files = files;
        this.chunkBytes = Math.clamp(bytesMax, 1, CHUNK_BYTES_MAX);
        this.chunks = new byte[Math.toIntExact(bytesMax / chunkBytes)][];
        this.capacity = (long) chunks.length * chunkBytes;
    }

    /// The values of these changes are in the files.
    public void onWritten(List<KeyChange> changes) {
        for (var change : changes) {
            var keyValue = change.keyValue();
            if (keyValue.valueSize() > 0 && keyValue.isLoaded()) {
                onLoad(keyValue, keyValue.value());
            }
        }
    }

    @Override
    public void onLoad(KeyValue keyValue, Bytes value) {
        var fits = value.size() <= Math.min(capacity, VALUE_BYTES_MAX);
        keyValue.onCached(fits ? append(value) : KeyValue.NOT_CACHED);
    }

    /// Returns the value's position.
    private synchronized long append(Bytes value) {
        var position = end;
        end = position + value.size();
        VarHandle.storeStoreFence();
        for (var done = 0; done < value.size(); ) {
            var chunk = chunkAt(position + done);
            var offset = (int) ((position + done) % chunkBytes);
            var count = Math.min(value.size() - done, chunkBytes - offset);
            if (chunks[chunk] == null) {
                chunks[chunk] = new byte[chunkBytes];
            }
            value.copyTo(done, chunks[chunk], offset, count);
            done += count;
        }
        return position;
    }

    private int chunkAt(long position) {
        return (int) (position / chunkBytes % chunks.length);
    }

    @Override
    public boolean isCached(KeyValue keyValue) {
        return isIntact(position(keyValue));
    }

    @Override
    public boolean isLost(KeyValue keyValue) {
        return files.isLost(keyValue);
    }

    /// A lost value must fail alike on all members, even if it is still here.
    private long position(KeyValue keyValue) {
        return isLost(keyValue) ? KeyValue.NOT_CACHED : keyValue.cachePosition();
    }

    private boolean isIntact(long position) {
        return position != KeyValue.NOT_CACHED && end - position <= capacity;
    }

    @Override
    public @Nullable Bytes cached(KeyValue keyValue) {
        var position = position(keyValue);
        if (!isIntact(position)) {
            return null;
        }
        var bytes = new byte[keyValue.valueSize()];
        if (!copy(position, bytes.length, ByteBuffer.wrap(bytes))) {
            return null;
        }
        var value = Bytes.owning(bytes);
        if (end - position - bytes.length > capacity - capacity / RENEWAL_DIVISOR) {
            onLoad(keyValue, value);
        }
        return value;
    }

    @Override
    public void read(KeyValue keyValue, ByteBuffer target) {
        var position = position(keyValue);
        if (!isIntact(position) || !copy(position, keyValue.valueSize(), target)) {
            misses.increment();
            files.read(keyValue, target);
        }
    }

    /// Returns false, and leaves the position of `target`, if the bytes have been overwritten.
    private boolean copy(long position, int size, ByteBuffer target) {
        var start = target.position();
        for (var done = 0; done < size; ) {
            var offset = (int) ((position + done) % chunkBytes);
            var count = Math.min(size - done, chunkBytes - offset);
            target.put(chunks[chunkAt(position + done)], offset, count);
            done += count;
        }
        VarHandle.loadLoadFence();
        var isIntact = isIntact(position);
        target.position(isIntact ? start + size : start);
        return isIntact;
    }

    /// The heap size.
    public long bytes() {
        return Math.min(end - FIRST_POSITION, capacity);
    }

    /// How often the latest value of a key was read from disk.
    public long misses() {
        return misses.sum();
    }
}
