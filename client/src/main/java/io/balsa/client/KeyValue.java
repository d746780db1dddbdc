package io.balsa.client;

import com.google.protobuf.ByteString;

/// A key with its value and metadata at some revision.
///
/// @param createRevision the revision of the write that created the key
/// @param modRevision the revision of its latest write
/// @param version the number of writes since it was created; 0 in a delete event
/// @param lease the id of the attached lease; 0 for none
public record KeyValue(
        ByteString key,
        ByteString value,
        long createRevision,
        long modRevision,
        long version,
        long lease) {
    static KeyValue of(io.balsa.wire.etcd.KeyValue wire) {
        return new KeyValue(
                wire.getKey(),
                wire.getValue(),
                wire.getCreateRevision(),
                wire.getModRevision(),
                wire.getVersion(),
                wire.getLease());
    }

    static KeyValue of(io.balsa.wire.v1.KeyValue wire) {
        return new KeyValue(
                wire.getKey(),
                wire.getValue(),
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

    private static String text(ByteString bytes, String what) {
        if (!bytes.isValidUtf8()) {
            throw new IllegalStateException("the %s is not UTF-8: use its bytes".formatted(what));
        }
        return bytes.toStringUtf8();
    }

    /// Encodes text as UTF-8.
    ///
    /// @throws IllegalArgumentException if it contains an unpaired surrogate, which UTF-8 cannot
    ///   represent
    static ByteString utf8(String text) {
        var bytes = ByteString.copyFromUtf8(text);
        if (!bytes.toStringUtf8().equals(text)) {
            throw new IllegalArgumentException("the text contains an unpaired surrogate");
        }
        return bytes;
    }
}
