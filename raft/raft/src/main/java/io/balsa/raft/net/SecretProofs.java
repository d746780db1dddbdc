package io.balsa.raft.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;

import io.balsa.raft.peer.SharedSecret;
import io.balsa.raft.transport.v1.Wire.Hello;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The challenges and responses by which members prove that they know a [SharedSecret].
public final class SecretProofs {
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

    public SecretProofs(SharedSecret shared) {
        keys =
                shared.secrets().stream()
                        .map(secret -> new SecretKeySpec(secret.getBytes(US_ASCII), ALGORITHM))
                        .toList();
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
        return hello.getProofsCount() <= SharedSecret.SECRETS_MAX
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
