package io.balsa.raft.log.repair;

import io.balsa.base.Disk;
import io.balsa.raft.log.segment.IntactEntries;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The entries that can be read in the segments of a log, be it intact, corrupt or quarantined.
///
/// An id identifies an entry on all members (Raft §5.3). So any member's remains can supply it, and
/// it does no harm that they include entries that were truncated later.
///
/// @param spans in the order in which they were written
public record LogRemains(Disk disk, List<Span> spans) implements LogParts.Entries {
    /// Consecutive entries of one term in one file.
    ///
    /// @param file or, for another member's span, where to get it
    /// @param previousTerm that of the entry before the first; 0 if it is unknown
    public record Span(String file, long term, long first, long last, long previousTerm) {}

    /// The part of a span that belongs to a log.
    public record Piece(Span span, EntryId first, long lastIndex) {
        /// Without the entries up to `index`.
        public Piece after(long index) {
            return new Piece(
                    span, new EntryId(first.term(), Math.max(first.index(), index + 1)), lastIndex);
        }
    }

    /// The entries after `baseIndex` of the log that ends with `last`, as far as these spans of any
    /// members have them. Of equal ones, it takes the first.
    ///
    /// All entries of a term come from one leader. But the step to an earlier term needs a log in
    /// which both are adjacent, since a damaged write may have replaced what precedes it.
    ///
    /// @param isTrusted the spans to take without that proof, up to where any has a later term
    public static List<Piece> trace(
            EntryId last, long baseIndex, List<Span> spans, Predicate<Span> isTrusted) {
        var pieces = new ArrayDeque<Piece>();
        for (var next = latest(last, baseIndex, spans, isTrusted); next != null; ) {
            pieces.addFirst(next);
            next = latest(before(next.first, spans), baseIndex, spans, isTrusted);
        }
        return List.copyOf(pieces);
    }

    private static @Nullable Piece latest(
            EntryId end, long baseIndex, List<Span> spans, Predicate<Span> isTrusted) {
        return spans.stream()
                .filter(span ->
                        span.term == end.term() || (span.term < end.term() && isTrusted.test(span)))
                .map(span -> {
                    var later =
                            spans.stream()
                                    .filter(other ->
                                            other.term > span.term && other.term <= end.term());
                    var last =
                            later.mapToLong(other -> other.first - 1)
                                    .reduce(Math.min(span.last, end.index()), Math::min);
                    return new Piece(
                            span,
                            new EntryId(span.term, Math.max(span.first, baseIndex + 1)),
                            last);
                })
                .filter(piece -> piece.first.index() <= piece.lastIndex)
                .max(
                        Comparator.comparingLong((Piece piece) -> piece.span.term)
                                .thenComparingLong(Piece::lastIndex))
                .orElse(null);
    }

    /// Of the same term, unless a log shows otherwise. If that is wrong, no log has such an entry.
    private static EntryId before(EntryId entry, List<Span> spans) {
        var term =
                spans.stream()
                        .filter(span -> span.term == entry.term() && span.first == entry.index())
                        .mapToLong(Span::previousTerm)
                        .filter(previous -> previous > 0 && previous < entry.term())
                        .findFirst();
        return new EntryId(term.orElse(entry.term()), entry.index() - 1);
    }

    /// Reads all segments. Changes nothing, and keeps no entry in memory.
    public static LogRemains scan(Disk disk) throws IOException {
        var spans = new ArrayList<Span>();
        var terms = new TreeMap<Long, Long>(); // Since the last gap, by first index.
        var entries =
                new IntactEntries.Visitor() {
                    String file = "";

                    @Override
                    public void onFile(String name) {
                        file = name;
                    }

                    @Override
                    public void onGap() {
                        terms.clear();
                    }

                    @Override
                    public void onEntry(Entry entry) {
                        add(spans, terms, file, entry.id());
                    }
                };
        IntactEntries.scan(disk, IntactEntries.quarantined(disk), entries);
        IntactEntries.scan(disk, entries);
        return new LogRemains(disk, List.copyOf(spans));
    }

    private static void add(
            List<Span> spans, NavigableMap<Long, Long> terms, String file, EntryId id) {
        terms.tailMap(id.index()).clear();
        var previous = terms.isEmpty() ? 0 : terms.lastEntry().getValue();
        if (previous != id.term()) {
            terms.put(id.index(), id.term());
        }
        var span = spans.isEmpty() ? null : spans.getLast();
        if (span != null
                && span.file.equals(file)
                && span.term == id.term()
                && span.last + 1 == id.index()) {
            spans.set(
                    spans.size() - 1,
                    new Span(file, span.term, span.first, id.index(), span.previousTerm));
        } else {
            spans.add(new Span(file, id.term(), id.index(), id.index(), previous));
        }
    }

    /// Scans a whole segment.
    @Override
    public List<Entry> read(EntryId first, long lastIndex, long bytesMax) throws IOException {
        var files =
                spans.stream()
                        .filter(span ->
                                span.term == first.term()
                                        && span.first <= first.index()
                                        && first.index() <= span.last)
                        .map(Span::file)
                        .limit(1)
                        .toList();
        var found = new ArrayList<Entry>();
        var bytes = new long[1];
        IntactEntries.scan(
                disk,
                files,
                entry -> {
                    var next = new EntryId(first.term(), first.index() + found.size());
                    if (entry.id().equals(next)
                            && next.index() <= lastIndex
                            && bytes[0] < bytesMax) {
                        bytes[0] += 1 + entry.payloadBytes();
                        found.add(entry);
                    }
                });
        if (found.isEmpty()) {
            throw new IOException("entry %s cannot be read".formatted(first));
        }
        return found;
    }
}
