package io.balsa.server.service.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.VersionFormat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.CRC32C;

/// Encodes an object; [ObjectReader] decodes it.
///
///     object   = "balsa" version:1 content checksum:4
///     keyValue = key:bytes modRevision version [subRevision createRevision lease value:bytes]
///     mark     = unixMillis revision keyValueHash hasAuth [auth:bytes]
///     leases   = count (id ttlMillis)…
///
/// Numbers are unsigned LEB128 varints, and `bytes` begin with their length. A deletion has version
/// 0. The checksum is the CRC-32C of all before it and of the file name, so that it also detects an
/// object under the name of another.
final class ObjectWriter {
    static final int VERSION = 1;
    static final Bytes MAGIC = Bytes.of("balsa");

    /// In place of the length of a lost value. Its size and its checksum follow.
    static final int LOST = Integer.MAX_VALUE;

    private ByteBuffer buffer = ByteBuffer.allocate(1_024);

    ObjectWriter() {
        buffer.put(MAGIC.buffer()).put((byte) VERSION);
    }

    int size() {
        return buffer.position();
    }

    void truncate(int size) {
        buffer.position(size);
    }

    void number(long number) {
        VersionFormat.putNumber(reserve(VersionFormat.NUMBER_BYTES_MAX), number);
    }

    void bytes(Bytes bytes) {
        number(bytes.size());
        bytes.writeTo(reserve(bytes.size()));
    }

    void keyValue(KeyValue keyValue) {
        bytes(keyValue.key());
        number(keyValue.modRevision());
        number(keyValue.version());
        if (keyValue.version() != 0) {
            number(keyValue.subRevision());
            number(keyValue.createRevision());
            number(keyValue.lease());
            value(keyValue);
        }
    }

    private void value(KeyValue keyValue) {
        if (keyValue.isLost()) {
            number(LOST);
            number(keyValue.valueSize());
            number(Integer.toUnsignedLong(keyValue.valueChecksum()));
        } else {
            number(keyValue.valueSize());
            keyValue.writeValueTo(reserve(keyValue.valueSize()));
        }
    }

    /// Ends a list of key-values with an empty key, which no key-value has.
    void endKeyValues() {
        number(0);
    }

    void mark(RevisionMark mark) throws IOException {
        number(mark.time().toEpochMilli());
        number(mark.revision());
        number(mark.keyValueHash());
        var auth = mark.auth();
        number(auth == null ? 0 : 1);
        if (auth != null) {
            var withoutTokens =
                    AuthState.of(
                            auth.isEnabled(),
                            auth.revision(),
                            auth.users().values(),
                            auth.roles().values());
            var encoded = new ByteArrayOutputStream();
            AuthStateFormat.write(withoutTokens, new DataOutputStream(encoded));
            bytes(Bytes.owning(encoded.toByteArray()));
        }
    }

    void leases(Map<Long, Long> ttlMillis) {
        number(ttlMillis.size());
        ttlMillis.forEach((id, millis) -> {
            number(id);
            number(millis);
        });
    }

    /// Returns the whole object.
    byte[] finish(String fileName) {
        var checksum = checksum(buffer.array(), size(), fileName);
        reserve(Integer.BYTES).putInt(checksum);
        return Arrays.copyOf(buffer.array(), size());
    }

    static int checksum(byte[] content, int length, String fileName) {
        var checksum = new CRC32C();
        checksum.update(content, 0, length);
        checksum.update(fileName.getBytes(UTF_8));
        return (int) checksum.getValue();
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            var capacity = Math.addExact(size(), Math.max(bytes, size() / 2));
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer;
    }
}
