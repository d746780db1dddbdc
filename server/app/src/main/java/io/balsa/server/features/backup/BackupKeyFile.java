package io.balsa.server.features.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.features.backup.archive.Keyring;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import javax.crypto.spec.SecretKeySpec;

/// A key file of a backup. It has [age](https://age-encryption.org/v1) identities, of which the
/// first writes and all read; or, on a member that must not decrypt, the [#writerLine] of one.
public final class BackupKeyFile {
    private static final String SECRET_PREFIX = "AGE-SECRET-KEY-1";

    /// The public key and the key that authenticates follow.
    private static final String WRITER_PREFIX = "BALSA-BACKUP-WRITER:";

    private BackupKeyFile() {}

    /// @param identities empty if it cannot decrypt
    private record Age(RecipientStanzaWriter recipient, List<RecipientStanzaReader> identities)
            implements Keyring.Cipher {
        /// Covers the header, and the tags of a full object.
        private static final int OVERHEAD_BYTES = 4_096;

        @Override
        public ByteString encrypt(ByteString plain) throws IOException {
            var encrypted = ByteString.newOutput(plain.size() + OVERHEAD_BYTES);
            try (var channel =
                    new StandardEncryptingChannelFactory()
                            .newEncryptingChannel(
                                    Channels.newChannel(encrypted), List.of(recipient))) {
                plain.writeTo(Channels.newOutputStream(channel));
            } catch (GeneralSecurityException failure) {
                throw new IOException("cannot encrypt an object", failure);
            }
            return encrypted.toByteString();
        }

        @Override
        public boolean canDecrypt() {
            return !identities.isEmpty();
        }

        @Override
        public ByteString decrypt(ByteString encrypted) throws IOException {
            try (var channel =
                    new StandardDecryptingChannelFactory()
                            .newDecryptingChannel(
                                    Channels.newChannel(encrypted.newInput()), identities)) {
                return UnsafeByteOperations.unsafeWrap(
                        Channels.newInputStream(channel).readAllBytes());
            } catch (GeneralSecurityException | RuntimeException failure) {
                throw new IOException("it is not encrypted with this key", failure);
            }
        }
    }

    /// @throws IOException if the file is unusable; the message says why
    static Keyring read(Path file) throws IOException {
        var lines = keyLines(file);
        var writerKeys = new ArrayList<Bytes>();
        var identities = new ArrayList<RecipientStanzaReader>();
        try {
            for (var line : lines) {
                writerKeys.add(Bytes.owning(HexFormat.of().parseHex(writerParts(line)[1])));
                if (line.startsWith(SECRET_PREFIX)) {
                    identities.add(
                            X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(line));
                }
            }
            var recipient =
                    X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(
                            writerParts(lines.getFirst())[0]);
            return new Keyring(writerKeys, new Age(recipient, identities));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw malformed(file);
        }
    }

    /// All that is needed to write and check a backup with the file's first key, but not to read
    /// it.
    public static String writerLine(Path file) throws IOException {
        try {
            return WRITER_PREFIX + String.join(":", writerParts(keyLines(file).getFirst()));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw malformed(file);
        }
    }

    /// Has no cause, which may quote the key.
    private static IOException malformed(Path file) {
        return new IOException("the key file %s has a malformed key".formatted(file));
    }

    private static String[] writerParts(String line) throws GeneralSecurityException {
        if (line.startsWith(SECRET_PREFIX)) {
            var secret = new SecretKeySpec(line.getBytes(UTF_8), "X25519");
            return new String[] {
                new String(new X25519KeyFactory().translateKey(secret).getEncoded(), UTF_8),
                HexFormat.of().formatHex(Keyring.writerKeyOf(line).array())
            };
        } else if (!line.matches(WRITER_PREFIX + "[0-9a-z]+:[0-9a-f]{64}")) {
            throw new GeneralSecurityException();
        }
        return line.substring(WRITER_PREFIX.length()).split(":", 2);
    }

    private static List<String> keyLines(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("the key file %s is missing or unreadable".formatted(file));
        }
        var keys =
                new String(Files.readAllBytes(file), UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line ->
                                line.startsWith(SECRET_PREFIX) || line.startsWith(WRITER_PREFIX))
                        .toList();
        if (keys.isEmpty()) {
            throw new IOException(
                    "the key file %s has no line that begins with %s: create it with age-keygen"
                            .formatted(file, SECRET_PREFIX));
        }
        return keys;
    }
}
