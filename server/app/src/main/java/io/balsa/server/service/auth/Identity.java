package io.balsa.server.service.auth;

import io.balsa.kv.store.auth.Principal;

/// What a client has proved about itself.
///
/// @param token what it has sent as a token
/// @param hasCertificate has it shown a certificate that TLS has verified?
public record Identity(Principal principal, Token token, boolean hasCertificate) {

    /// What the token of a request turned out to be.
    public enum Token {
        NONE,
        USER,
        ADMIN,

        /// Malformed, forged, expired or revoked. Or too new for a member that lags behind.
        INVALID
    }
}
