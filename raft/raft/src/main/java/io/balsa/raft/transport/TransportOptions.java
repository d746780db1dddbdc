package io.balsa.raft.transport;

import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

/// The options of a transport.
///
/// @param limits its limits
/// @param timing its timeouts
/// @param credentials for mutual TLS: both sides of every connection must present a certificate
///   from a CA that the other side trusts, and the accepting member's must be valid for its host
///   name, unless their policy relaxes that. Null for plaintext. The caller closes them, after the
///   transport
/// @param secret a secret that all members share, with or without TLS; null for none. With neither
///   TLS nor a secret, anyone can impersonate a member
/// @param applicationVersion the application's feature version, which increases with its releases.
///   Other members can read it from their transport
public record TransportOptions(
        TransportLimits limits,
        TransportTiming timing,
        @Nullable Credentials credentials,
        @Nullable SharedSecret secret,
        int applicationVersion) {
    /// The defaults, without TLS.
    public static final TransportOptions DEFAULT =
            new TransportOptions(TransportLimits.DEFAULT, TransportTiming.DEFAULT, null);

    /// Options without a shared secret.
    public TransportOptions(
            TransportLimits limits, TransportTiming timing, @Nullable Credentials credentials) {
        this(limits, timing, credentials, null, 0);
    }

    /// Whether a connecting member must prove that it is one, by a certificate or the secret.
    public boolean authenticatesPeers() {
        return secret != null
                || (credentials != null && credentials.policy().verification().isMutual());
    }

    /// A copy with mutual TLS.
    public TransportOptions with(Credentials credentials) {
        return new TransportOptions(limits, timing, credentials, secret, applicationVersion);
    }

    /// A copy with a shared secret.
    public TransportOptions with(SharedSecret secret) {
        return new TransportOptions(limits, timing, credentials, secret, applicationVersion);
    }
}
