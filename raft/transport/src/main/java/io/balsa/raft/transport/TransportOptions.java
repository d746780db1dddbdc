package io.balsa.raft.transport;

import io.balsa.tls.Credentials;

import org.jspecify.annotations.Nullable;

/// The options of a transport.
///
/// @param limits its limits
/// @param timing its timeouts
/// @param credentials for mutual TLS: both sides of every connection must show a certificate signed
///   by an authority that the other side trusts, and that of the called member must be valid for
///   its host name. Null for connections without TLS. The caller closes them, after the transport
/// @param secret a secret that all members share, with or without TLS; null for none. With neither
///   TLS nor a secret, anybody can pretend to be a member
/// @param applicationVersion what this application understands: a number that grows with its
///   versions. Other members can ask their transport for it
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

    /// A copy with mutual TLS.
    public TransportOptions with(Credentials credentials) {
        return new TransportOptions(limits, timing, credentials, secret, applicationVersion);
    }

    /// A copy with a shared secret.
    public TransportOptions with(SharedSecret secret) {
        return new TransportOptions(limits, timing, credentials, secret, applicationVersion);
    }
}
