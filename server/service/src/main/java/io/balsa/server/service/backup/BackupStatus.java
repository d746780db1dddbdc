package io.balsa.server.service.backup;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/// How far the continuous backup is, as the leader knows it.
///
/// @param age every write that was acknowledged longer ago than this can be restored. If nothing is
///   known to be restorable, the time since an earlier leader had caught up or, if no member
///   remembers that, since the attempts began
/// @param span null if nothing is known to be restorable
public record BackupStatus(Duration age, @Nullable Span span) {
    /// What can be restored.
    ///
    /// @param oldest the time of the oldest checkpoint
    /// @param revision that of the latest complete upload
    public record Span(Instant oldest, long revision) {}
}
