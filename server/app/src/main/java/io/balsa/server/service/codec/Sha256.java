package io.balsa.server.service.codec;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Digests that no other bytes have.
public final class Sha256 {
    /// The size of a digest.
    public static final int BYTES = 32;

    private Sha256() {}

    /// A new digest of nothing yet.
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
