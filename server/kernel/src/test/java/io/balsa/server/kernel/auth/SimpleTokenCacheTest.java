package io.balsa.server.kernel.auth;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthEdit;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.TokenExtensions;
import io.balsa.kv.store.model.Bytes;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;

class SimpleTokenCacheTest {
    private Instant now = Instant.EPOCH;
    private AuthState state = AuthState.EMPTY;
    private final SimpleTokens tokens =
            new SimpleTokens(Duration.ofSeconds(100), () -> now, new SplittableRandom(1));

    @Test
    void aUserWithManyTokensDoesNotShortenTheTokenOfAnother() {
        change(new AuthChange.InitTokenKey(Bytes.of("key")));
        change(new AuthChange.AddUser("ann", ""));
        change(new AuthChange.AddUser("bob", ""));
        var token = logIn("ann");
        now = now.plusSeconds(40);
        assertThat(isAccepted(token)).isTrue();

        now = now.plusSeconds(5);
        for (var count = 0; count <= TokenExtensions.TOKENS_MAX; count++) {
            assertThat(isAccepted(logIn("bob"))).isTrue();
        }

        now = now.plusSeconds(90);
        assertThat(isAccepted(token)).isTrue();
    }

    private void change(AuthChange change) {
        var edit = new AuthEdit(state);
        assertThat(edit.apply(change)).isNull();
        state = edit.result();
    }

    private String logIn(String name) {
        return tokens.create(state, requireNonNull(state.users().get(name)));
    }

    private boolean isAccepted(String token) {
        return tokens.user(state, token, null) != null;
    }
}
