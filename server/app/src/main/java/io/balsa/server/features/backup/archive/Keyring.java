package io.balsa.server.features.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The keys of a backup. The first one writes, and all of them read. Thread-safe.
///
/// @param writerKeys authenticate objects, with HMAC-SHA256; empty if they are neither
///   authenticated nor encrypted
public record Keyring(List<Bytes> writerKeys, Cipher cipher) {
    public static final Keyring NONE = new Keyring(List.of(), Cipher.NONE);

    static final int TAG_BYTES = 32;

    /// Encrypts the contents of objects.
    public interface Cipher {
        Cipher NONE =
                new Cipher() {
                    @Override
                    public ByteString encrypt(ByteString plain) {
                        return plain;
                    }

                    @Override
                    public ByteString decrypt(ByteString encrypted) {
                        return encrypted;
                    }
                };

        ByteString encrypt(ByteString plain) throws IOException;

        ByteString decrypt(ByteString encrypted) throws IOException;

        default boolean canDecrypt() {
            return true;
        }
    }

    /// The writer key that belongs to a decryption key, which it does not reveal.
    public static Bytes writerKeyOf(String secretKey) {
        return Bytes.owning(
                tag(Bytes.of(secretKey), "balsa backup writer", ByteBuffer.allocate(0)));
    }

    public boolean isEmpty() {
        return writerKeys.isEmpty();
    }

    /// A hash of a text and the first key.
    public long fingerprint(String text) {
        var key = isEmpty() ? Bytes.of("none") : writerKeys.getFirst();
        return ByteBuffer.wrap(tag(key, "fingerprint", Bytes.of(text).buffer())).getLong();
    }

    /// All zeros without a key.
    byte[] tag(String name, ByteBuffer content) {
        return isEmpty() ? new byte[TAG_BYTES] : tag(writerKeys.getFirst(), name, content);
    }

    boolean accepts(String name, ByteBuffer content, byte[] tag) {
        return isEmpty()
                || writerKeys.stream()
                        .anyMatch(key -> MessageDigest.isEqual(tag, tag(key, name, content)));
    }

    private static byte[] tag(Bytes key, String name, ByteBuffer content) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.array(), "HmacSHA256"));
            mac.update((name + "\n").getBytes(UTF_8));
            mac.update(content.duplicate());
            return mac.doFinal();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
