package io.balsa.server.service.backup.archive;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/// An empty object that tells all who list the changes of a timeline what has happened to it.
///
///     notice-TIME-KEEP_UNTIL-KIND-SUBJECT
///
/// @param keepUntilMillis nothing of the timeline may expire before this Unix time
public record Notice(long millis, long keepUntilMillis, Kind kind, String subject) {
    private static final Pattern PATTERN =
            Pattern.compile("notice-([0-9T.]+Z)-([0-9T.]+Z)-(fork|gap)-([0-9a-f-]{1,40})");

    /// What has happened.
    public enum Kind {
        /// Two writers have met. The subject is the other one's timeline.
        FORK,

        /// Damage could not be repaired. The subject is the revision that the backup had then.
        GAP
    }

    /// Null if `name` is not that of a notice.
    static @Nullable Notice parse(String name) {
        var parts = PATTERN.matcher(name);
        try {
            return parts.matches()
                    ? new Notice(
                            ObjectName.TIME.parse(parts.group(1), Instant::from).toEpochMilli(),
                            ObjectName.TIME.parse(parts.group(2), Instant::from).toEpochMilli(),
                            Kind.valueOf(parts.group(3).toUpperCase(Locale.ROOT)),
                            parts.group(4))
                    : null;
        } catch (DateTimeParseException _) {
            return null;
        }
    }

    String name() {
        return String.join(
                "-",
                "notice",
                ObjectName.TIME.format(Instant.ofEpochMilli(millis)),
                ObjectName.TIME.format(Instant.ofEpochMilli(keepUntilMillis)),
                kind.name().toLowerCase(Locale.ROOT),
                subject);
    }

    /// For the operator.
    public String description() {
        var what =
                switch (kind) {
                    case FORK ->
                            "a copy of the cluster, or another writer, used the same"
                                    + " timeline; the other one is now in %s";
                    case GAP ->
                            "objects were damaged, and some revisions before %s cannot be restored";
                };
        return "at %s, %s"
                .formatted(
                        Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS),
                        what.formatted(subject));
    }
}
