package io.balsa.server.service.auth;

import io.balsa.kv.store.auth.Principal;

/// The result of authenticating a client.
///
/// @param token the kind of token that it sent
/// @param hasCertificate whether it presented a certificate that TLS verified
public record Identity(Principal principal, Token token, boolean hasCertificate) {

    /// The kinds of token that a request can carry.
    public enum Token {
        NONE,
        USER,
        ADMIN,

        /// Malformed, forged, expired or revoked, or too new for a lagging member.
        INVALID,

        /// Not verified, because too many forged tokens have just come from the client's network.
        UNVERIFIED
    }
}
