package io.balsa.client.admin;

import java.time.Instant;

/// A member's record of when the store had a revision, by that member's clock.
///
/// @param existedAt the revision existed by this time
/// @param latestAt no later revision existed at this time
public record RevisionSample(long revision, Instant existedAt, Instant latestAt) {}
