package io.balsa.kv.store.files;

import io.balsa.base.Disk;
import io.balsa.kv.store.model.StateHash;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The name of a finished revision file. It determines the file's content, on every member.
///
/// @param first the first revision that the file covers
/// @param last the last one
/// @param cleanedAt the file lacks what a compaction at this revision removes; 0 if it has all
///   changes
record FileName(long first, long last, long cleanedAt) {
    /// A finished file that is in use.
    static final String FINISHED = ".rev";

    /// A file that is being appended to, or was at a crash. Only its first revision is in its name.
    static final String TAIL = ".tail";

    /// The unfinished output of the [Cleaner].
    static final String CLEANING = ".cleaning";

    /// A file of an unfinished transfer.
    static final String RECEIVING = ".receiving";

    /// A verified file that is not in use yet: of a finished transfer, or of a lost checkpoint.
    static final String RECEIVED = ".received";

    /// A file with revisions that a lost log cannot replay, or a damaged one of a lost checkpoint.
    /// It may lack its block table, and is never in use again: only repairs and salvages read it.
    static final String KEPT = ".kept";

    /// The unfinished output of a [Rebuild].
    static final String REPAIRING = ".repairing";

    /// The files whose records may exist nowhere else; a member's own first.
    static final List<String> WITH_RECORDS = List.of(FINISHED, TAIL, KEPT, RECEIVED);

    /// By first revision; of files that start together, the one that supersedes the others first.
    static final Comparator<FileName> ORDER =
            Comparator.comparingLong(FileName::first)
                    .thenComparingLong(name -> -name.last)
                    .thenComparingLong(name -> -name.cleanedAt);

    private static final Pattern PATTERN =
            Pattern.compile("(\\d{12,19})(?:-(\\d{12,19})-(\\d{1,19}))?\\.[a-z]+");

    /// Parses a name with this suffix. Returns null for any other. A tail has no end.
    static @Nullable FileName parse(String text, String suffix) {
        var parts = PATTERN.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        try {
            var first = Long.parseLong(parts.group(1));
            var name =
                    parts.group(2) == null
                            ? tail(first)
                            : new FileName(
                                    first,
                                    Long.parseLong(parts.group(2)),
                                    Long.parseLong(parts.group(3)));
            return name.first <= name.last
                            && name.isTail() == suffix.equals(TAIL)
                            && name.with(suffix).equals(text)
                    ? name
                    : null;
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    /// The files on `disk` that have this suffix, in [#ORDER].
    static List<FileName> list(Disk disk, String suffix) throws IOException {
        return disk.list().stream()
                .flatMap(text -> Stream.ofNullable(parse(text, suffix)))
                .sorted(ORDER)
                .toList();
    }

    static FileName tail(long first) {
        return new FileName(first, Long.MAX_VALUE, 0);
    }

    /// Identifies a position in this file, whatever it is renamed to. Checksums depend on it.
    long place(long position) {
        return StateHash.mix(0, first) + position;
    }

    boolean isTail() {
        return last == Long.MAX_VALUE;
    }

    FileName endingAt(long revision) {
        return new FileName(first, revision, cleanedAt);
    }

    boolean covers(long revision) {
        return first <= revision && revision <= last;
    }

    boolean overlaps(FileName other) {
        return first <= other.last && other.first <= last;
    }

    /// Whether `others`, which are in [#ORDER], together cover all its revisions.
    boolean isCoveredBy(List<FileName> others) {
        return firstGap(others) > last;
    }

    /// The first revision from [#first] on that none of `others`, which are in [#ORDER], covers.
    long firstGap(List<FileName> others) {
        var next = first;
        for (var other : others) {
            var end = other.isTail() ? Long.MAX_VALUE : other.last + 1;
            next = other.first <= next ? Math.max(next, end) : next;
        }
        return next;
    }

    /// The name on disk.
    String with(String suffix) {
        return (isTail() && cleanedAt == 0
                        ? padded(first)
                        : padded(first) + "-" + padded(last) + "-" + cleanedAt)
                + suffix;
    }

    private static String padded(long revision) {
        var digits = Long.toString(revision);
        return "0".repeat(Math.max(0, 12 - digits.length())) + digits;
    }

    @Override
    public String toString() {
        return with(isTail() ? TAIL : FINISHED);
    }
}
