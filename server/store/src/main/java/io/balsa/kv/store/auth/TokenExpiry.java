package io.balsa.kv.store.auth;

/// When a token expires.
///
/// @param token identifies the token, but is not enough to use it
public record TokenExpiry(long token, long epochMillis) {}
