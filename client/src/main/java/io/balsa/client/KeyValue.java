package io.balsa.client;

/// A key with its value and metadata at some revision.
///
/// @param createRevision the revision of the write that created the key
/// @param modRevision the revision of its latest write
/// @param version the number of writes since it was created; 0 in a delete event
/// @param lease the id of the attached lease; 0 for none
public record KeyValue(
        Bytes key, Bytes value, long createRevision, long modRevision, long version, long lease) {
    static KeyValue of(io.balsa.wire.etcd.KeyValue wire) {
        return new KeyValue(
                Bytes.wrap(wire.getKey()),
                Bytes.wrap(wire.getValue()),
                wire.getCreateRevision(),
                wire.getModRevision(),
                wire.getVersion(),
                wire.getLease());
    }

    static KeyValue of(io.balsa.wire.v1.KeyValue wire) {
        return new KeyValue(
                Bytes.wrap(wire.getKey()),
                Bytes.wrap(wire.getValue()),
                wire.getCreateRevision(),
                wire.getModRevision(),
                wire.getVersion(),
                wire.getLease());
    }

    /// The key as text.
    ///
    /// @throws IllegalStateException if it is not UTF-8: use [#key]
    public String name() {
        return text(key, "key");
    }

    /// The value as text.
    ///
    /// @throws IllegalStateException if it is not UTF-8: use [#value]
    public String text() {
        return text(value, "value");
    }

    private static String text(Bytes bytes, String what) {
        if (!bytes.isText()) {
            throw new IllegalStateException("the %s is not UTF-8: use its bytes".formatted(what));
        }
        return bytes.text();
    }
}
