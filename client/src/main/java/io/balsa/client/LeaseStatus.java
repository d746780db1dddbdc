package io.balsa.client;

import java.time.Duration;
import java.util.List;

/// A lease as reported by a member.
///
/// @param ttl the granted time to live
/// @param remaining the time until it expires without a renewal
/// @param keys the attached keys, if they were requested
public record LeaseStatus(long id, Duration ttl, Duration remaining, List<Bytes> keys) {}
