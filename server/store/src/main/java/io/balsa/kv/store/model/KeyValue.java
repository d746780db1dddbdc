package io.balsa.kv.store.model;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.ValueLoading.ValueSource;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.zip.CRC32C;

/// A key and its value at some revision.
///
/// A generation of a key starts with the put that creates it and ends with its deletion. The next
/// put starts a new generation.
///
/// A key-value from the store only refers to its value, which is on disk and may be cached.
/// [#value], [#writeValueTo] and [#loaded] may therefore block; nothing else does, except
/// [#equals]. Thread-safe.
public final class KeyValue {
    /// The order of the revision files.
    public static final Comparator<KeyValue> REVISION_ORDER =
            Comparator.comparingLong(KeyValue::modRevision).thenComparingInt(KeyValue::subRevision);

    /// The [#cachePosition] of a value that has never been cached.
    public static final long NOT_CACHED = 0;

    private static final VarHandle CACHE_POSITION = cachePositionHandle();

    /// The source of values that are lost.
    public static final ValueSource LOST =
            new ValueSource() {
                @Override
                public void read(KeyValue keyValue, ByteBuffer target) {
                    throw ValueUnavailableException.lost(keyValue);
                }

                @Override
                public boolean isLost(KeyValue keyValue) {
                    return true;
                }
            };

    private final Bytes key;
    private final long createRevision;
    private final long modRevision;
    private final long version;
    private final long lease;
    private final int subRevision;
    private final int valueSize;
    private final int valueChecksum;

    /// Null if it holds its value.
    private final @Nullable ValueSource source;

    /// If there is a source, only until the value has been stored there.
    private @Nullable Bytes value;

    /// Not volatile, which would cost each new key-value a fence.
    @SuppressWarnings("UnusedVariable") // Accessed through its handle.
    private long cachePosition;

    /// A value on disk.
    ///
    /// @param checksum see [KeyValue#valueChecksum]
    public record StoredValue(ValueSource source, int size, int checksum) {}

    /// A key-value without a lease, from a revision with a single change.
    public KeyValue(Bytes key, Bytes value, long createRevision, long modRevision, long version) {
        this(key, value, createRevision, modRevision, version, 0, 0);
    }

    /// A key-value that holds its value.
    public KeyValue(
            Bytes key,
            Bytes value,
            long createRevision,
            long modRevision,
            long version,
            long lease,
            int subRevision) {
        this.key = key;
        this.createRevision = createRevision;
        this.modRevision = modRevision;
        this.version = version;
        this.lease = lease;
        this.subRevision = subRevision;
        this.valueSize = value.size();
        this.valueChecksum = checksum(value);
        this.source = null;
        this.value = value;
    }

    private KeyValue(
            KeyValue other,
            int size,
            int checksum,
            @Nullable ValueSource source,
            @Nullable Bytes value) {
        this.key = other.key;
        this.createRevision = other.createRevision;
        this.modRevision = other.modRevision;
        this.version = other.version;
        this.lease = other.lease;
        this.subRevision = other.subRevision;
        this.valueSize = size;
        this.valueChecksum = checksum;
        this.source = source;
        this.value = value;
    }

    private static VarHandle cachePositionHandle() {
        try {
            return MethodHandles.lookup()
                    .findVarHandle(KeyValue.class, "cachePosition", long.class);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(impossible.getMessage(), impossible);
        }
    }

    private static int checksum(Bytes value) {
        if (value.isEmpty()) {
            return 0;
        }
        var checksum = new CRC32C();
        value.addTo(checksum);
        return (int) checksum.getValue();
    }

    /// The first put of a generation.
    public static KeyValue created(
            Bytes key, Bytes value, long revision, int subRevision, long lease) {
        return new KeyValue(key, value, revision, revision, 1, lease, subRevision);
    }

    /// A later put in the same generation.
    public KeyValue overwritten(Bytes value, long revision, int subRevision, long lease) {
        return new KeyValue(key, value, createRevision, revision, version + 1, lease, subRevision);
    }

    /// A later put that keeps the value. It refers to the value without holding it.
    public KeyValue overwritten(long revision, int subRevision, long lease) {
        var next = overwritten(Bytes.EMPTY, revision, subRevision, lease);
        return new KeyValue(next, valueSize, valueChecksum, source, source == null ? value : null);
    }

    /// The tombstone of a key that `revision` deleted.
    public static KeyValue deleted(Bytes key, long revision) {
        return new KeyValue(key, Bytes.EMPTY, 0, revision, 0);
    }

    /// A copy that shares the array of an equal key.
    public KeyValue withKey(Bytes equal) {
        var copy =
                new KeyValue(
                        equal,
                        Bytes.EMPTY,
                        createRevision,
                        modRevision,
                        version,
                        lease,
                        subRevision);
        return new KeyValue(copy, valueSize, valueChecksum, source, value);
    }

    /// A copy with an empty value.
    public KeyValue withoutValue() {
        return new KeyValue(this, 0, 0, null, Bytes.EMPTY);
    }

    /// A copy that refers to a value on disk.
    public KeyValue withValue(StoredValue stored) {
        return stored.size == 0
                ? withoutValue()
                : new KeyValue(this, stored.size, stored.checksum, stored.source, null);
    }

    /// A copy whose value is lost, as in a backup.
    public KeyValue withLostValue(int size, int checksum) {
        return withValue(new StoredValue(LOST, size, checksum));
    }

    /// A copy that holds `loaded`, the value that this one refers to.
    public KeyValue holding(Bytes loaded) {
        return new KeyValue(this, valueSize, valueChecksum, null, loaded);
    }

    /// A copy that holds its value until [#onCached], and then refers to it in `store`.
    public KeyValue toBeStoredIn(ValueSource store) {
        return valueSize == 0 ? this : new KeyValue(this, valueSize, valueChecksum, store, value());
    }

    /// A copy at another position within its revision.
    public KeyValue withSubRevision(int position) {
        return new KeyValue(key, value(), createRevision, modRevision, version, lease, position);
    }

    public Bytes key() {
        return key;
    }

    /// The revision of the put that created the key.
    public long createRevision() {
        return createRevision;
    }

    /// The revision of the last modification.
    public long modRevision() {
        return modRevision;
    }

    /// The number of puts in this generation, starting at 1; 0 if [#modRevision] deleted the key.
    public long version() {
        return version;
    }

    /// The attached lease, 0 for none.
    public long lease() {
        return lease;
    }

    /// The zero-based position of this write among the changes of [#modRevision], as in etcd.
    /// Always 0 for a deleted key.
    public int subRevision() {
        return subRevision;
    }

    public int valueSize() {
        return valueSize;
    }

    /// The CRC-32C of the value. The index keeps it only for the latest version of a key, so it may
    /// be 0 for others.
    public int valueChecksum() {
        return valueChecksum;
    }

    /// Bytes of key and value.
    public long bytes() {
        return (long) key.size() + valueSize;
    }

    /// The value. If it is read from disk, it is not cached.
    ///
    /// @throws ValueUnavailableException if it cannot be read
    public Bytes value() {
        var held = value;
        if (held != null) {
            return held;
        }
        var bytes = new byte[valueSize];
        requireNonNull(source).read(this, ByteBuffer.wrap(bytes));
        return Bytes.owning(bytes);
    }

    /// Appends the [#value] to `target`, without a copy on the heap.
    ///
    /// @throws ValueUnavailableException if it cannot be read
    public void writeValueTo(ByteBuffer target) {
        var held = value;
        if (held != null) {
            held.writeTo(target);
        } else {
            requireNonNull(source).read(this, target);
        }
    }

    /// Null if it holds its value.
    @Nullable ValueSource source() {
        return source;
    }

    /// Whether the log has declared the value lost.
    public boolean isLost() {
        return source != null && source.isLost(this);
    }

    /// Whether the value is in memory at this instant. To keep it there, use [#ifLoaded].
    public boolean isLoaded() {
        return value != null || requireNonNull(source).isCached(this);
    }

    /// A copy that holds its value, or null if that would need the disk.
    public @Nullable KeyValue ifLoaded() {
        if (source == null) {
            return this;
        }
        var held = value;
        held = held != null ? held : source.cached(this);
        return held == null ? null : holding(held);
    }

    /// A copy that holds its value. If that is read from disk, it is also cached.
    ///
    /// @throws ValueUnavailableException if it cannot be read
    public KeyValue loaded() {
        var cached = ifLoaded();
        if (cached != null) {
            return cached;
        }
        var read = value();
        requireNonNull(source).onLoad(this, read);
        return holding(read);
    }

    /// For its source: where the cache has put the value, or [#NOT_CACHED].
    public long cachePosition() {
        return (long) CACHE_POSITION.getAcquire(this);
    }

    /// For its source, which can read the value from now on.
    public void onCached(long position) {
        CACHE_POSITION.setRelease(this, position);
        value = null;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof KeyValue that
                        && key.equals(that.key)
                        && createRevision == that.createRevision
                        && modRevision == that.modRevision
                        && version == that.version
                        && lease == that.lease
                        && subRevision == that.subRevision
                        && valueSize == that.valueSize
                        && value().equals(that.value()));
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + Long.hashCode(modRevision);
    }

    @Override
    public String toString() {
        var held = value;
        return "%s=%s (create %d, mod %d.%d, version %d, lease %d)"
                .formatted(
                        key,
                        held != null ? held : valueSize + " bytes",
                        createRevision,
                        modRevision,
                        subRevision,
                        version,
                        lease);
    }
}
