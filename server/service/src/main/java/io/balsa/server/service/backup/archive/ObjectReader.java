package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.VersionFormat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Decodes what an [ObjectWriter] has written. Malformed content throws a runtime exception, which
/// [#decode] translates.
final class ObjectReader {
    private final ByteBuffer buffer;

    @FunctionalInterface
    interface Decoder<T> {
        T read(ObjectReader in) throws IOException;
    }

    ObjectReader(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /// Verifies and decodes an object.
    static <T> T decode(String name, byte[] content, Decoder<T> decoder)
            throws DamagedObjectException {
        var start = ObjectWriter.MAGIC.size() + 1;
        var end = content.length - Integer.BYTES;
        var all = ByteBuffer.wrap(content);
        if (end < start || !all.slice(0, start - 1).equals(ObjectWriter.MAGIC.buffer())) {
            throw new DamagedObjectException(
                    name, "is damaged, or it is encrypted and needs a key file", null);
        }
        var fileName = name.substring(name.lastIndexOf('/') + 1);
        if (all.getInt(end) != ObjectWriter.checksum(content, end, fileName)) {
            throw new DamagedObjectException(name, "is damaged: checksum mismatch", null);
        }
        if (content[start - 1] != ObjectWriter.VERSION) {
            throw new DamagedObjectException(name, "needs a newer version of Balsa", null);
        }
        try {
            return decoder.read(new ObjectReader(all.slice(start, end - start)));
        } catch (IOException
                | BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException malformed) {
            throw new DamagedObjectException(name, "is malformed", malformed);
        }
    }

    long number() {
        return VersionFormat.readNumber(buffer);
    }

    int count() {
        return VersionFormat.readCount(buffer);
    }

    Bytes bytes() {
        return bytes(count());
    }

    private Bytes bytes(int size) {
        var bytes = Bytes.copyOf(buffer.slice(buffer.position(), size));
        buffer.position(buffer.position() + size);
        return bytes;
    }

    List<KeyValue> keyValues() {
        var keyValues = new ArrayList<KeyValue>();
        for (var key = bytes(); !key.isEmpty(); key = bytes()) {
            keyValues.add(keyValue(key));
        }
        return keyValues;
    }

    private KeyValue keyValue(Bytes key) {
        var modRevision = number();
        var version = number();
        if (version == 0) {
            return KeyValue.deleted(key, modRevision);
        }
        var subRevision = count();
        var createRevision = number();
        var lease = number();
        var size = count();
        var value = size == ObjectWriter.LOST ? Bytes.EMPTY : bytes(size);
        var keyValue =
                new KeyValue(key, value, createRevision, modRevision, version, lease, subRevision);
        return size == ObjectWriter.LOST
                ? keyValue.withLostValue(count(), (int) number())
                : keyValue;
    }

    RevisionMark mark() throws IOException {
        return new RevisionMark(
                Instant.ofEpochMilli(number()), number(), number(), number() == 0 ? null : auth());
    }

    private AuthState auth() throws IOException {
        return AuthStateFormat.read(new DataInputStream(new ByteArrayInputStream(bytes().array())));
    }

    SortedMap<Long, Long> leases() {
        var ttlMillis = new TreeMap<Long, Long>();
        for (var left = count(); left > 0; left--) {
            ttlMillis.put(number(), number());
        }
        return ttlMillis;
    }
}
