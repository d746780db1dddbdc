package io.balsa.server.config;

import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.auth.JwtKeys;
import io.balsa.server.service.auth.JwtKeys.Method;
import io.balsa.server.service.auth.TokenSettings;
import io.balsa.tls.Pem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.util.stream.Stream;

/// Reads the `auth` section, and the keys that it names.
final class TokenConfigReader {
    private static final String METHOD = "auth.jwt_sign_method";
    private static final String PRIVATE_KEY = "auth.jwt_private_key_file";
    private static final String PUBLIC_KEY = "auth.jwt_public_key_file";

    /// A hundred years.
    private static final long TTL_SECONDS_MAX = 3_153_600_000L;

    private final Settings settings;

    private enum Kind {
        SIMPLE,
        JWT
    }

    @FunctionalInterface
    private interface KeyParser<K> {
        K parse(byte[] content) throws InvalidKeySpecException;
    }

    TokenConfigReader(Settings settings) {
        this.settings = settings;
    }

    TokenSettings tokens() {
        var kind = settings.choice("auth.token", Kind.SIMPLE);
        var bounds = new Bounds(1, TTL_SECONDS_MAX, "auth.token_ttl_secs must be at least 1");
        var ttl =
                settings.number(
                        "auth.token_ttl_secs", TokenSettings.DEFAULT_TTL.toSeconds(), bounds);
        var method = settings.choice(METHOD, Method.RS256);
        var hasPrivateKey = settings.path(PRIVATE_KEY) != null;
        var hasPublicKey = settings.path(PUBLIC_KEY) != null;
        JwtKeys keys = null;
        if (kind == Kind.SIMPLE) {
            Stream.of(PRIVATE_KEY, PUBLIC_KEY)
                    .filter(settings::has)
                    .forEach(key -> settings.addError(key, key + " needs auth.token = \"jwt\""));
        } else if (!hasPrivateKey && (method.isSymmetric() || !hasPublicKey)) {
            settings.addError("auth.token", "auth.token = \"jwt\" needs a key: set " + PRIVATE_KEY);
        } else if (method.isSymmetric()) {
            keys = read(PRIVATE_KEY, secret -> JwtKeys.of(method, secret));
        } else {
            keys = asymmetric(method);
        }
        return new TokenSettings(Duration.ofSeconds(ttl), keys);
    }

    private @Nullable JwtKeys asymmetric(Method method) {
        PrivateKey signing = read(PRIVATE_KEY, Pem::privateKey);
        PublicKey given = read(PUBLIC_KEY, Pem::publicKey);
        var verifying = signing == null ? given : read(PRIVATE_KEY, _ -> Pem.publicKeyOf(signing));
        if (verifying == null) {
            return null;
        }
        if (given != null && !given.equals(verifying)) {
            settings.addError(
                    PUBLIC_KEY,
                    "%s does not belong to %s: correct it, or remove it"
                            .formatted(PUBLIC_KEY, PRIVATE_KEY));
        }
        try {
            return JwtKeys.of(method, verifying, signing);
        } catch (InvalidKeyException unsuitable) {
            settings.addError(METHOD, METHOD + ": " + unsuitable.getMessage());
            return null;
        }
    }

    /// Null if the setting is missing or has an error.
    private <K> @Nullable K read(String key, KeyParser<K> parser) {
        var file = settings.path(key);
        if (file == null) {
            return null;
        }
        try {
            var content = Files.readAllBytes(file);
            if (content.length == 0) {
                throw new InvalidKeySpecException("is empty");
            }
            return parser.parse(content);
        } catch (IOException _) {
            settings.addError(
                    key, "%s: cannot read %s: check its path and permissions".formatted(key, file));
        } catch (InvalidKeySpecException invalid) {
            settings.addError(key, "%s: %s %s".formatted(key, file, invalid.getMessage()));
        }
        return null;
    }
}
