package io.balsa.kv.store.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.auth.AuthState.TokenExpiry;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

class TokenExtensionsTest {
    @Test
    void keepsTheLatestExpiryAndForgetsThoseThatHavePassed() {
        var extensions =
                TokenExtensions.NONE
                        .with(List.of(new TokenExpiry(1, 50), new TokenExpiry(2, 90)), 0)
                        .with(List.of(new TokenExpiry(2, 80)), 50);

        assertThat(extensions.all()).containsExactly(new TokenExpiry(2, 90));
    }

    @Test
    void dropsTheEarliestBeyondItsLimit() {
        var tooMany =
                LongStream.rangeClosed(1, TokenExtensions.TOKENS_MAX + 1)
                        .mapToObj(expiry -> new TokenExpiry(-expiry, expiry))
                        .toList();

        var extensions = TokenExtensions.NONE.with(tooMany, 0);

        assertThat(extensions.all()).hasSize(TokenExtensions.TOKENS_MAX);
        assertThat(extensions.expiryOf(-1)).isZero();
    }
}
