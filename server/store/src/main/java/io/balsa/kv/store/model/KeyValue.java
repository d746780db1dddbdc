package io.balsa.kv.store.model;

/// A key and its value at some revision.
///
/// A generation of a key starts with the put that creates it and ends with its deletion. The next
/// put starts a new generation.
///
/// @param createRevision revision of the put that created the key
/// @param modRevision revision of the last modification
/// @param version the number of puts in this generation, starting at 1; 0 if `modRevision` deleted
///   the key
/// @param lease the attached lease, 0 for none
/// @param subRevision the zero-based position of this write among the changes of `modRevision`, as
///   in etcd. Always 0 for a deleted key
public record KeyValue(
        Bytes key,
        Bytes value,
        long createRevision,
        long modRevision,
        long version,
        long lease,
        int subRevision) {

    /// Heap overhead per key-value: three objects, their arrays, and slots in lists.
    private static final long OVERHEAD_BYTES = 120;

    /// A key-value without a lease, from a revision with a single change.
    public KeyValue(Bytes key, Bytes value, long createRevision, long modRevision, long version) {
        this(key, value, createRevision, modRevision, version, 0, 0);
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

    /// The tombstone of a key that `revision` deleted.
    public static KeyValue deleted(Bytes key, long revision) {
        return new KeyValue(key, Bytes.EMPTY, 0, revision, 0);
    }

    /// Bytes of key and value.
    public long bytes() {
        return (long) key.size() + value.size();
    }

    /// Approximate heap size.
    public long heapBytes() {
        return OVERHEAD_BYTES + bytes();
    }

    /// A copy with an empty value.
    public KeyValue withoutValue() {
        return new KeyValue(
                key, Bytes.EMPTY, createRevision, modRevision, version, lease, subRevision);
    }
}
