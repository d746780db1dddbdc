package io.balsa.client;

/// The token that members require for cluster administration (`admin.token_file` in their
/// configuration). It is sent only with admin and auth calls.
///
/// @param secret the token, in printable ASCII without spaces
public record AdminToken(String secret) {
    /// @throws IllegalArgumentException if the token is empty or has other characters
    public AdminToken {
        if (!secret.matches("[\\x21-\\x7e]+")) {
            throw new IllegalArgumentException(
                    "an admin token must be non-empty printable ASCII without spaces");
        }
    }

    /// Omits the token.
    @Override
    public String toString() {
        return "AdminToken";
    }
}
