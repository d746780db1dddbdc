package io.balsa.server.kernel.codec;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Creates SHA-256 digests.
public final class Sha256 {
    /// The size of a digest.
    public static final int BYTES = 32;

    private Sha256() {}

    /// A new, empty digest.
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM provides SHA-256", impossible);
        }
    }
}
