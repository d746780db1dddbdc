package io.balsa.raft.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Pattern;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// A secret shared by all members of a cluster, so that no other process can impersonate a member.
/// Members prove that they know it by challenge and response, without sending it.
///
/// It authenticates only the handshake. An attacker who can read the network traffic can read all
/// data, and one who can modify it can hijack a connection. Only TLS protects against that. See
/// docs/operate/security.md.
public final class SecretProofs {
    /// During rotation, both the old and the new secret are valid.
    private static final int SECRETS_MAX = 2;

    /// A shorter secret could be brute-forced offline, because anyone who connects gets a proof to
    /// test guesses against.
    private static final Pattern USABLE = Pattern.compile("[\\x21-\\x7e]{16,1024}");

    private static final long FILE_BYTES_MAX = 4_096;
    private static final int NONCE_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /// The side of the connection that gives a proof. It is part of the MAC, which prevents
    /// reflection attacks.
    private enum Side {
        DIALLING("balsa member that dials"),
        DIALLED("balsa member that was dialled");

        private final String label;

        Side(String label) {
            this.label = label;
        }
    }

    private final List<SecretKeySpec> keys;

    private SecretProofs(List<SecretKeySpec> keys) {
        this.keys = keys;
    }

    /// One secret, or the old and the new one during rotation. Both are accepted.
    ///
    /// @param secrets 16 to 1024 visible ASCII characters each
    /// @throws IllegalArgumentException if a secret is invalid
    public static SecretProofs of(String... secrets) {
        var all = List.of(secrets);
        if (all.isEmpty()
                || all.size() > SECRETS_MAX
                || !all.stream().allMatch(secret -> USABLE.matcher(secret).matches())) {
            throw new IllegalArgumentException(
                    "a shared secret must be 16 to 1024 visible characters on one"
                            + " line, such as the output of openssl rand -hex 32; during"
                            + " rotation, a second line holds the other secret");
        }
        return new SecretProofs(
                all.stream()
                        .map(secret -> new SecretKeySpec(secret.getBytes(US_ASCII), ALGORITHM))
                        .toList());
    }

    /// Reads `file`, with one secret per line.
    ///
    /// @throws IOException if it contains none or cannot be read; the message says what to do
    public static SecretProofs read(Path file) throws IOException {
        try {
            var text = Files.size(file) > FILE_BYTES_MAX ? "" : Files.readString(file, UTF_8);
            return of(
                    text.lines()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty())
                            .toArray(String[]::new));
        } catch (CharacterCodingException | IllegalArgumentException unusable) {
            throw new IOException(
                    ("%s contains no valid shared secret: it must be 16 to 1024"
                                            + " visible characters, such as")
                                    .formatted(file)
                            + " the output of openssl rand -hex 32; during rotation, a second"
                            + " line holds the other secret",
                    unusable);
        } catch (IOException unreadable) {
            throw new IOException(
                    "%s cannot be read (%s): specify a readable file".formatted(file, unreadable),
                    unreadable);
        }
    }

    /// A random challenge for the other side's proof.
    public static ByteString nonce() {
        var bytes = new byte[NONCE_BYTES];
        RANDOM.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /// Whether `bytes` has the length of a nonce.
    public static boolean isNonce(ByteString bytes) {
        return bytes.size() == NONCE_BYTES;
    }

    /// The proofs with which the accepting member responds to `hello`, one for each of its secrets.
    ///
    /// @param nonce the accepting member's nonce
    public List<ByteString> respond(Hello hello, ByteString nonce) {
        return keys.stream()
                .map(key -> ByteString.copyFrom(proof(key, Side.DIALLED, hello, nonce)))
                .toList();
    }

    /// The proof that the dialling member, which sent `hello`, returns for `response`; null if the
    /// other side knows none of its secrets.
    @Nullable
    public ByteString confirm(Hello hello, Hello response) {
        for (var key : keys) {
            var expected = proof(key, Side.DIALLED, hello, response.getNonce());
            if (holds(response, expected)) {
                return ByteString.copyFrom(proof(key, Side.DIALLING, hello, response.getNonce()));
            }
        }
        return null;
    }

    /// Whether the dialling member's `hello` proves that it knows one of the secrets.
    ///
    /// @param nonce the nonce that it was sent
    public boolean isProven(Hello hello, ByteString nonce) {
        return keys.stream().anyMatch(key -> holds(hello, proof(key, Side.DIALLING, hello, nonce)));
    }

    private static boolean holds(Hello hello, byte[] expected) {
        return hello.getProofsCount() <= SECRETS_MAX
                && hello.getProofsList().stream()
                        .anyMatch(proof -> MessageDigest.isEqual(proof.toByteArray(), expected));
    }

    /// Covers everything in `hello`, so a proof is valid for this `hello` only.
    private static byte[] proof(SecretKeySpec key, Side side, Hello hello, ByteString nonce) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(side.label.getBytes(US_ASCII));
            mac.update(
                    ByteBuffer.allocate(5 * Long.BYTES + 2 * Integer.BYTES)
                            .putInt(hello.getProtocol())
                            .putLong(hello.getCluster())
                            .putLong(hello.getFrom())
                            .putLong(hello.getTo())
                            .putInt(hello.getTrafficValue())
                            .putLong(hello.getAddressBytes().size())
                            .putLong(hello.getLoggedAddressBytes().size())
                            .flip());
            mac.update(hello.getAddressBytes().asReadOnlyByteBuffer());
            mac.update(hello.getLoggedAddressBytes().asReadOnlyByteBuffer());
            mac.update(hello.getNonce().asReadOnlyByteBuffer());
            mac.update(nonce.asReadOnlyByteBuffer());
            return mac.doFinal();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JVM supports " + ALGORITHM, missing);
        }
    }

    /// Does not show the secret.
    @Override
    public String toString() {
        return "a shared secret";
    }
}
