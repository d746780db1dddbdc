package io.balsa.client.admin;

/// A raised alarm, as `etcdctl alarm list` shows it.
///
/// @param member the id of the member that it concerns
/// @param type `NOSPACE` or `CORRUPT`
public record Alarm(long member, String type) {}
