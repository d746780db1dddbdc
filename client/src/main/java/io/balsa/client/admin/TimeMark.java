package io.balsa.client.admin;

import java.time.Instant;

/// The revisions after the previous mark, up to this one, were created in an interval.
///
/// @param after the epoch if it is not known
public record TimeMark(long revision, Instant after, Instant until) {}
