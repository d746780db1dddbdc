package io.balsa.kv.store.files;

import io.balsa.base.DiskFile;
import io.balsa.kv.store.files.FileScan.Span;
import io.balsa.kv.store.files.OtherFiles.Pending;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueAddress.Range;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// One attempt to replace a damaged or missing revision file. It copies the file's intact records,
/// and takes each of the others from any member that has it, whatever file it is in there. Other
/// members are read only where this one has a gap.
///
/// The new file replaces the old one once it is durable and has every record, except those that a
/// checkpoint has as lost. Until then nothing changes. Not thread-safe.
public final class Rebuild implements Closeable {
    /// Large fsyncs would delay those of the Raft log.
    private static final long UNSYNCED_BYTES_MAX = 4 << 20;

    private final RevisionFiles files;
    private final RevisionFile damaged;
    private final FileName name;

    /// A file that is cleaned further lacks values that the latest checkpoint needs.
    private final long cleanedAtMax;

    private final Pin pin;
    private final RevisionWriter output;
    private final List<Source> sources = new ArrayList<>();
    private final Deque<OtherFiles> unlisted;

    /// This member's directory, which may have files that are not in use.
    private final OtherFiles directory;

    /// Those of other members come last, because their end may belong to a history that was lost.
    private final List<Source> kept = new ArrayList<>();

    private ValueAddress cursor;
    private long cleanedAt;
    private boolean isReplaced;

    /// All members that have been asked have applied this revision.
    private long appliedMin;

    private final List<Range> unreadable = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private boolean isCleanedElsewhere;

    /// How an attempt has ended.
    ///
    /// @param unreadable what no file that was read has; empty if the file has been replaced
    /// @param problems why some files could not be read
    /// @param isCleanedElsewhere whether another member has cleaned a part of that, at a compaction
    ///   which this one's checkpoint lacks
    /// @param isMissing whether the file is not there at all, so that it could still be put back
    public record Outcome(
            List<Range> unreadable,
            List<String> problems,
            boolean isCleanedElsewhere,
            boolean isMissing) {
        /// Whether the unreadable records are damaged on every member that was asked.
        public boolean isLost() {
            return !unreadable.isEmpty() && problems.isEmpty() && !isCleanedElsewhere && !isMissing;
        }
    }

    Rebuild(RevisionFiles files, RevisionFile damaged, List<OtherFiles> others) throws IOException {
        this.files = files;
        this.damaged = damaged;
        this.name = damaged.name();
        this.cleanedAtMax = Math.max(0, files.checkpoint().compactedRevision());
        this.directory = OtherFiles.on(files.disk);
        this.unlisted = new ArrayDeque<>(others);
        unlisted.addFirst(directory);
        this.cursor = ValueAddress.startOf(name.first());
        this.appliedMin = name.last();
        files.disk.delete(name.with(FileName.REPAIRING));
        this.output = new RevisionWriter(files.disk, name, FileName.REPAIRING, new BlockTable());
        this.pin = files.pin();
        var own = damaged.content();
        if (own != null) {
            sources.add(new Source(name, own));
        }
    }

    /// One file that may have records.
    private final class Source {
        final FileName name;
        private final DiskFile file;
        private @Nullable FileScan scan;
        private @Nullable Span span;
        private boolean isOver;

        Source(FileName name, DiskFile file) {
            this.name = name;
            this.file = file;
        }

        /// The first address of which it has all that this member needs.
        ValueAddress start() {
            var isUsable = name.cleanedAt() <= cleanedAtMax;
            return ValueAddress.startOf(Math.max(name.first(), isUsable ? 0 : name.cleanedAt()));
        }

        /// What it knows about the cursor, or else about the next address; null if nothing.
        @Nullable Span span() throws Pending {
            if (isOver || name.last() < cursor.revision()) {
                return null;
            } else if (cursor.isBefore(start())) {
                return new Span(new Range(start(), start()), null);
            }
            try {
                if (scan == null || (scan.hasTable() && span != null && isFarBehind(span))) {
                    scan = new FileScan(file, name, cursor);
                    span = null;
                }
                while (!isOver && (span == null || !cursor.isBefore(span.range().end()))) {
                    span = scan.next();
                    isOver = span == null;
                }
                return span;
            } catch (Pending pending) {
                throw pending;
            } catch (IOException failure) {
                problems.add(String.valueOf(failure.getMessage()));
                isOver = true;
                return null;
            }
        }

        /// Whether another file has been used since, so that the table finds the place faster.
        private boolean isFarBehind(Span last) {
            return last.range().end().isBefore(cursor) && !file.equals(damaged.content());
        }
    }

    /// Copies about `bytesMax` bytes. Returns null unless that has ended the attempt.
    ///
    /// @throws Pending if it must wait for another member; call it again then
    /// @throws IOException if the new file cannot be written
    public @Nullable Outcome advance(long bytesMax) throws IOException {
        var stop = output.table().end() + bytesMax;
        while (cursor.revision() <= name.last() && !isFull()) {
            if (output.table().end() >= stop) {
                output.flush();
                if (output.unsyncedBytes() >= UNSYNCED_BYTES_MAX) {
                    output.sync();
                }
                return null;
            }
            copyNext();
        }
        if (unreadable.isEmpty()) {
            replace();
        }
        return new Outcome(
                List.copyOf(unreadable),
                List.copyOf(problems),
                isCleanedElsewhere,
                damaged.isMissing());
    }

    /// What is missing may be many files.
    private boolean isFull() {
        return damaged.isMissing()
                && output.table().end() >= files.fileBytes
                && cursor.subRevision() == 0;
    }

    private void copyNext() throws IOException {
        var resume = ValueAddress.startOf(name.last() + 1);
        for (var i = 0; i < sources.size() || listNext(); i++) {
            var source = sources.get(i);
            var span = source.span();
            if (span != null && !cursor.isBefore(span.range().start())) {
                copy(source, span);
                return;
            } else if (span != null && span.range().start().isBefore(resume)) {
                resume = span.range().start();
            }
        }
        skip(new Range(cursor, resume));
    }

    /// Adds the files of the next member that has any. Returns false if none is left.
    private boolean listNext() throws Pending {
        var before = sources.size();
        while (sources.size() == before && !unlisted.isEmpty()) {
            try {
                var next = unlisted.getFirst();
                for (var listed : next.overlapping(name)) {
                    var isLast =
                            listed.content().name().endsWith(FileName.KEPT)
                                    && !next.equals(directory);
                    (isLast ? kept : sources).add(new Source(listed.name(), listed.content()));
                }
                appliedMin = Math.min(appliedMin, next.applied());
            } catch (Pending pending) {
                throw pending;
            } catch (IOException failure) {
                problems.add(String.valueOf(failure.getMessage()));
            }
            unlisted.removeFirst();
        }
        if (unlisted.isEmpty()) {
            sources.addAll(kept);
            kept.clear();
        }
        return sources.size() > before;
    }

    private void copy(Source source, Span span) throws IOException {
        var record = span.record();
        if (record != null
                && !record.address().isBefore(cursor)
                && record.revision() <= name.last()) {
            output.append(record);
        }
        if (cursor.revision() < source.name.cleanedAt()) {
            cleanedAt = Math.max(cleanedAt, source.name.cleanedAt());
        }
        cursor = span.range().end();
    }

    private void skip(Range gap) throws IOException {
        if (files.storedLost().covers(gap)) {
            output.appendGap(gap);
        } else if (ValueAddress.startOf(appliedMin + 1).isBefore(gap.end())) {
            if (unreadable.isEmpty()) { // Otherwise that member may wait for their declaration.
                unreadable.add(gap);
                problems.add("a member has not applied them yet");
            }
        } else {
            unreadable.add(gap);
            for (var source : sources) {
                if (source.name.first() <= cursor.revision()
                        && cursor.revision() <= source.name.last()
                        && cursor.isBefore(source.start())) {
                    isCleanedElsewhere = true;
                }
            }
        }
        cursor = gap.end();
    }

    /// Does nothing if cleaning or a snapshot has replaced the file meanwhile.
    private void replace() throws IOException {
        var last = Math.min(name.last(), cursor.revision() - 1);
        var repaired =
                RevisionFile.growing(
                        new FileName(name.first(), last, Math.max(cleanedAt, name.cleanedAt())),
                        output);
        synchronized (files.directoryLock) {
            if (!files.list().contains(damaged)) {
                return;
            }
            repaired.finish();
            isReplaced = true;
            var added = new ArrayList<>(List.of(repaired));
            if (last < name.last()) {
                added.add(RevisionFile.missing(new FileName(last + 1, name.last(), 0)));
            }
            files.replace(List.of(damaged), added);
            if (!repaired.name().equals(name)) {
                files.disk.delete(name.toString());
            }
        }
    }

    /// The name of the damaged file.
    @Override
    public String toString() {
        return name.toString();
    }

    @Override
    public void close() throws IOException {
        pin.close();
        if (!isReplaced) {
            output.close();
            files.disk.delete(name.with(FileName.REPAIRING));
        }
    }
}
