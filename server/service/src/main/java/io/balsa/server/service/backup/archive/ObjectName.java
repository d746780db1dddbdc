package io.balsa.server.service.backup.archive;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/// The name of a checkpoint or of a change object. Names alone tell what can be restored.
///
///     CLUSTER-TIMELINE/changes/TERM-SEQUENCE-AFTER-REVISION-TIME
///     CLUSTER-TIMELINE/checkpoints/TERM-SEQUENCE-AFTER-REVISION-TIME
///     CLUSTER-TIMELINE/values/TERM-SEQUENCE-AFTER-REVISION-TIME.NUMBER
///
/// Only the leader of a term writes names with that term, and it numbers its change objects from 1.
/// So no two writers share a name, and names sort in the order of the states that they end with. A
/// checkpoint has the name of the change object whose final state it holds, and so do the value
/// objects that were first written for it.
///
/// @param after the revision that the changes follow, or [#GAP]
/// @param revision the revision that they end with
/// @param time when the leader saw that revision, or a later one
public record ObjectName(long term, long sequence, long after, long revision, Instant time)
        implements Comparable<ObjectName> {
    /// The [#after] of an object that continues nothing: the first of its timeline, or the first
    /// after changes were compacted before they were uploaded. It needs a checkpoint.
    public static final long GAP = 0;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final Pattern PATTERN =
            Pattern.compile("(\\d{12})-(\\d{12})-(\\d{1,19})-(\\d{1,19})-([0-9T.]+Z)");

    private static final Comparator<ObjectName> ORDER =
            Comparator.comparingLong(ObjectName::term).thenComparingLong(ObjectName::sequence);

    /// Null if `text` is no such name.
    public static @Nullable ObjectName parse(String text) {
        var parts = PATTERN.matcher(text);
        try {
            return parts.matches()
                    ? new ObjectName(
                            Long.parseLong(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Long.parseLong(parts.group(3)),
                            Long.parseLong(parts.group(4)),
                            TIME.parse(parts.group(5), Instant::from))
                    : null;
        } catch (NumberFormatException | DateTimeParseException _) {
            return null;
        }
    }

    /// Whether nothing is missing between `previous` and this object. The first objects of a term
    /// may repeat changes that the previous leader uploaded late.
    public boolean continues(ObjectName previous) {
        var expected = term == previous.term ? previous.sequence + 1 : 1;
        return sequence == expected && after != GAP && after <= previous.revision;
    }

    /// How the name of the object that this one should follow begins, as far as that is known.
    String predecessor(ObjectName previous) {
        return sequence == 1
                ? prefix(previous.term, previous.sequence + 1)
                : prefix(term, term == previous.term ? previous.sequence + 1 : 1);
    }

    private static String prefix(long term, long sequence) {
        return String.format(Locale.ROOT, "%012d-%012d-", term, sequence);
    }

    @Override
    public int compareTo(ObjectName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return prefix(term, sequence) + after + "-" + revision + "-" + TIME.format(time);
    }
}
