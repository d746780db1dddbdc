package io.balsa.server.service.auth;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// Which tokens users get when they log in.
///
/// @param ttl counted from the last use, or with `keys` from the login
/// @param keys the operator's own; null to sign with a key that the cluster creates
public record TokenSettings(Duration ttl, @Nullable JwtKeys keys) {
    /// As in etcd.
    public static final Duration DEFAULT_TTL = Duration.ofMinutes(5);
}
