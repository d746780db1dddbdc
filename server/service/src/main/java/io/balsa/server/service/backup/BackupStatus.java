package io.balsa.server.service.backup;

import io.balsa.server.service.backup.archive.Notice;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// How far the continuous backup is, as the leader knows it.
///
/// @param age every write that was acknowledged longer ago than this can be restored. If nothing is
///   known to be restorable, the time since a leader had last caught up
/// @param span null if nothing is known to be restorable
/// @param timeline empty if it is not known yet
/// @param isDamaged whether damage has been found, and not dealt with yet
/// @param alarms the notices of the last day, in order
public record BackupStatus(
        Duration age,
        @Nullable Span span,
        String timeline,
        boolean isDamaged,
        List<Notice> alarms) {
    /// What has been uploaded and read back.
    ///
    /// @param oldest the time of the oldest checkpoint that no gap follows
    /// @param revision that of the latest complete upload
    /// @param checked all that `revision` needs was intact at this time, or later
    public record Span(Instant oldest, long revision, Instant checked) {}

    static BackupStatus unknown() {
        return new BackupStatus(Duration.ZERO, null, "", false, List.of());
    }

    BackupStatus withAge(Duration other) {
        return new BackupStatus(other, span, timeline, isDamaged, alarms);
    }
}
