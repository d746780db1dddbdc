package io.balsa.kv.store.model;

/// A key with its value, as of some revision.
///
/// A key's life begins with the put that creates it and ends with its deletion. The next put begins
/// a new life.
///
/// @param createRevision revision of the put that created the key
/// @param modRevision revision of the latest write
/// @param version the number of puts since the key was created, beginning with 1; 0 if
///   `modRevision` deleted the key
/// @param lease the lease of the key, 0 for none
/// @param subRevision which change of `modRevision` the latest write is, from 0 on: etcd calls it
///   the sub revision. Always 0 for a deleted key
public record KeyValue(
        Bytes key,
        Bytes value,
        long createRevision,
        long modRevision,
        long version,
        long lease,
        int subRevision) {

    /// What a pair takes in memory beside its key and value: three objects and their arrays, and
    /// its places in lists.
    private static final long OVERHEAD_BYTES = 120;

    /// A pair without a lease, from a revision with one change.
    public KeyValue(Bytes key, Bytes value, long createRevision, long modRevision, long version) {
        this(key, value, createRevision, modRevision, version, 0, 0);
    }

    /// The first put of a key's life.
    public static KeyValue created(
            Bytes key, Bytes value, long revision, int subRevision, long lease) {
        return new KeyValue(key, value, revision, revision, 1, lease, subRevision);
    }

    /// A later put in the same life.
    public KeyValue overwritten(Bytes value, long revision, int subRevision, long lease) {
        return new KeyValue(key, value, createRevision, revision, version + 1, lease, subRevision);
    }

    /// The change of a key that `revision` deleted.
    public static KeyValue deleted(Bytes key, long revision) {
        return new KeyValue(key, Bytes.EMPTY, 0, revision, 0);
    }

    /// Bytes of key and value.
    public long bytes() {
        return (long) key.size() + value.size();
    }

    /// About how much memory it takes.
    public long heapBytes() {
        return OVERHEAD_BYTES + bytes();
    }

    /// The same without its value.
    public KeyValue withoutValue() {
        return new KeyValue(
                key, Bytes.EMPTY, createRevision, modRevision, version, lease, subRevision);
    }
}
