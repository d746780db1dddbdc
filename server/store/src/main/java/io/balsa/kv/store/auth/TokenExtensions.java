package io.balsa.kv.store.auth;

import static java.util.Comparator.comparingLong;

import io.balsa.kv.store.auth.AuthState.TokenExpiry;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The tokens that are valid for longer than they say, because they are in use. Immutable.
public final class TokenExtensions {
    /// Beyond this, the extensions that end first are dropped. Part of the format.
    public static final int TOKENS_MAX = 10_000;

    static final TokenExtensions NONE = new TokenExtensions(new TreeMap<>());

    private final SortedMap<Long, TokenExpiry> byToken;

    private TokenExtensions(SortedMap<Long, TokenExpiry> byToken) {
        this.byToken = byToken;
    }

    /// When the token's extension ends, in epoch milliseconds; 0 if it has none.
    public long expiryOf(long token) {
        var expiry = byToken.get(token);
        return expiry == null ? 0 : expiry.epochMillis();
    }

    /// Ordered by token.
    Collection<TokenExpiry> all() {
        return byToken.values();
    }

    /// A copy with more extensions, and without those that have ended by `nowMillis`. No extension
    /// is shortened.
    TokenExtensions with(List<TokenExpiry> more, long nowMillis) {
        var merged = new TreeMap<>(byToken);
        for (var expiry : more) {
            merged.merge(
                    expiry.token(),
                    expiry,
                    (old, _) -> old.epochMillis() > expiry.epochMillis() ? old : expiry);
        }
        merged.values().removeIf(expiry -> expiry.epochMillis() <= nowMillis);
        if (merged.size() > TOKENS_MAX) {
            merged.values().stream()
                    .sorted(comparingLong(TokenExpiry::epochMillis))
                    .limit(merged.size() - TOKENS_MAX)
                    .toList()
                    .forEach(expiry -> merged.remove(expiry.token()));
        }
        return new TokenExtensions(merged);
    }
}
