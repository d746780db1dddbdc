package io.balsa.raft.transport;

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

/// A secret that all members of a cluster share, so that nobody else can act as a member. Members
/// prove that they know it, without sending it.
///
/// It only protects the beginning of a connection. Whoever can read the network traffic can read
/// all data, and whoever can change it can take over a connection. Only TLS protects against that.
/// See docs/operate/security.md.
public final class SharedSecret {
    /// While a secret is being replaced, the old and the new one are valid.
    private static final int SECRETS_MAX = 2;

    /// A shorter secret could be guessed, because everybody who connects to a member gets something
    /// to test a guess with.
    private static final Pattern USABLE = Pattern.compile("[\\x21-\\x7e]{16,1024}");

    private static final long FILE_BYTES_MAX = 4_096;
    private static final int NONCE_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /// The side of a connection that proves something. It is part of the proof, so nobody can send
    /// a proof back.
    private enum Side {
        DIALLING("balsa member that dials"),
        DIALLED("balsa member that was dialled");

        private final String label;

        Side(String label) {
            this.label = label;
        }
    }

    private final List<SecretKeySpec> keys;

    private SharedSecret(List<SecretKeySpec> keys) {
        this.keys = keys;
    }

    /// One secret, or the old and the new one while it is being replaced. Both are accepted.
    ///
    /// @param secrets 16 to 1024 visible ASCII characters each
    /// @throws IllegalArgumentException when a secret is invalid
    public static SharedSecret of(String... secrets) {
        var all = List.of(secrets);
        if (all.isEmpty()
                || all.size() > SECRETS_MAX
                || !all.stream().allMatch(secret -> USABLE.matcher(secret).matches())) {
            throw new IllegalArgumentException(
                    "a shared secret is 16 to 1024 visible characters on one line, as openssl rand"
                            + " -hex 32 makes them; while it is replaced, a second line has the"
                            + " other one");
        }
        return new SharedSecret(
                all.stream()
                        .map(secret -> new SecretKeySpec(secret.getBytes(US_ASCII), ALGORITHM))
                        .toList());
    }

    /// Reads `file`, with one secret on each line.
    ///
    /// @throws IOException when it contains none or cannot be read; the message says what to do
    public static SharedSecret read(Path file) throws IOException {
        try {
            var text = Files.size(file) > FILE_BYTES_MAX ? "" : Files.readString(file, UTF_8);
            return of(
                    text.lines()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty())
                            .toArray(String[]::new));
        } catch (CharacterCodingException | IllegalArgumentException unusable) {
            throw new IOException(
                    "%s holds no shared secret: write 16 to 1024 visible characters into it, as"
                                    .formatted(file)
                            + " openssl rand -hex 32 makes them; while it is replaced, a second"
                            + " line has the other one",
                    unusable);
        } catch (IOException unreadable) {
            throw new IOException(
                    "%s cannot be read (%s): name a file that can".formatted(file, unreadable),
                    unreadable);
        }
    }

    /// A random number for the other side to use in its proof.
    public static ByteString nonce() {
        var bytes = new byte[NONCE_BYTES];
        RANDOM.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /// Does it have the right length?
    public static boolean isNonce(ByteString bytes) {
        return bytes.size() == NONCE_BYTES;
    }

    /// The proofs with which the called member answers `hello`, one for each secret that it knows.
    ///
    /// @param nonce the random number of the called member
    public List<ByteString> answer(Hello hello, ByteString nonce) {
        return keys.stream()
                .map(key -> ByteString.copyFrom(proof(key, Side.DIALLED, hello, nonce)))
                .toList();
    }

    /// The proof with which the caller, who sent `hello`, answers that; null if the other side
    /// knows none of its secrets.
    @Nullable
    public ByteString confirm(Hello hello, Hello answer) {
        for (var key : keys) {
            var expected = proof(key, Side.DIALLED, hello, answer.getNonce());
            if (holds(answer, expected)) {
                return ByteString.copyFrom(proof(key, Side.DIALLING, hello, answer.getNonce()));
            }
        }
        return null;
    }

    /// Does the `hello` of the caller prove that it knows one of the secrets?
    ///
    /// @param nonce the random number that the caller was sent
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
                    ByteBuffer.allocate(4 * Long.BYTES + 2 * Integer.BYTES)
                            .putInt(hello.getProtocol())
                            .putLong(hello.getCluster())
                            .putLong(hello.getFrom())
                            .putLong(hello.getTo())
                            .putInt(hello.getTrafficValue())
                            .putLong(hello.getAddressBytes().size())
                            .flip());
            mac.update(hello.getAddressBytes().asReadOnlyByteBuffer());
            mac.update(hello.getNonce().asReadOnlyByteBuffer());
            mac.update(nonce.asReadOnlyByteBuffer());
            return mac.doFinal();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java has " + ALGORITHM, missing);
        }
    }

    /// Does not show the secret.
    @Override
    public String toString() {
        return "a shared secret";
    }
}
