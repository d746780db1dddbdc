package io.balsa.server.kernel.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Pattern;

/// A password hash from a snapshot of format version 0. It cannot be converted to bcrypt without
/// the password, so a user keeps it until the password is changed.
///
/// That format has one cost. No other is accepted, so that a forged snapshot cannot choose how much
/// memory and time a login takes.
final class Argon2Hash {
    private static final int MEMORY_KIB = 19_456;
    private static final int ITERATIONS = 2;

    /// The parameters, then the salt and the digest in Base64.
    private static final Pattern TEXT =
            Pattern.compile(
                    Pattern.quote("$argon2id$v=19$m=" + MEMORY_KIB + ",t=" + ITERATIONS + ",p=1")
                            + "\\$([+/A-Za-z0-9]{22})\\$([+/A-Za-z0-9]{43})");

    private final byte[] salt;
    private final byte[] digest;

    private Argon2Hash(String salt, String digest) {
        this.salt = Base64.getDecoder().decode(salt);
        this.digest = Base64.getDecoder().decode(digest);
    }

    /// Returns null if `text` is not such a hash.
    static @Nullable Argon2Hash parse(String text) {
        var parts = TEXT.matcher(text);
        return parts.matches() ? new Argon2Hash(parts.group(1), parts.group(2)) : null;
    }

    boolean matches(String password) {
        var generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                        .withSalt(salt)
                        .withMemoryAsKB(MEMORY_KIB)
                        .withIterations(ITERATIONS)
                        .withParallelism(1)
                        .build());
        var found = new byte[digest.length];
        generator.generateBytes(password.getBytes(UTF_8), found);
        return MessageDigest.isEqual(found, digest);
    }
}
