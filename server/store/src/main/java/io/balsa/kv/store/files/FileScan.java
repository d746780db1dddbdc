package io.balsa.kv.store.files;

import io.balsa.base.DiskFile;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueAddress.Range;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads what is intact in a revision file, whatever else is damaged, including its block table.
///
/// After a bad record it tries every position for the next good one. A record's checksum depends on
/// its position, so one that is only a part of a value does not pass.
///
/// A read that fails changes nothing, so the call can be repeated. Not thread-safe.
final class FileScan {
    private static final int WINDOW_BYTES = 256 << 10;

    private final DiskFile file;
    private final FileName name;

    /// Whether the end of the records is known to be the end of its revisions.
    private final boolean hasTable;

    private final long end;

    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowPosition;
    private long position;

    /// From here on, no record can have been missed. Null after unreadable bytes.
    private @Nullable ValueAddress knownFrom;

    /// Addresses of which the file is known to have only `record`, or nothing if that is null.
    record Span(Range range, @Nullable ChangeReader record) {}

    /// @param first where to begin, at the latest
    FileScan(DiskFile file, FileName name, ValueAddress first) throws IOException {
        this.file = file;
        this.name = name;
        var table = name.isTail() ? null : tableIfIntact(file);
        var block = table == null ? 0 : table.find(first.revision(), first.subRevision());
        hasTable = table != null;
        end = table == null ? file.size() : table.end();
        position = table == null ? 0 : table.position(block);
        knownFrom = block == 0 ? ValueAddress.startOf(name.first()) : first;
    }

    private static @Nullable BlockTable tableIfIntact(DiskFile file) throws IOException {
        try {
            return BlockTable.read(file, file.size());
        } catch (CorruptFileException _) {
            return null;
        }
    }

    /// A table of the intact records, in which the unreadable bytes are blocks of their own.
    static BlockTable table(DiskFile file, FileName name) throws IOException {
        var scan = new FileScan(file, name, ValueAddress.startOf(name.first()));
        var table = new BlockTable();
        var next = ValueAddress.startOf(name.first());
        for (var record = scan.nextRecord(); record != null; record = scan.nextRecord()) {
            var bytes = record.recordBytes();
            if (scan.position - bytes > table.end()) {
                table.addUnreadable(next, scan.position - bytes - table.end());
            }
            table.add(record);
            next = record.after();
        }
        if (next.revision() <= name.last() && (scan.knownFrom == null || !scan.hasTable)) {
            table.addUnreadable(next, ChangeFormat.HEADER_BYTES + 1);
        }
        return table;
    }

    /// The next span, whose record is valid until the next call; null at the end. Nothing is known
    /// about the addresses between two spans.
    @Nullable Span next() throws IOException {
        var record = nextRecord();
        var from = knownFrom;
        if (record == null) {
            knownFrom = null;
            return from == null || !hasTable
                    ? null
                    : new Span(new Range(from, ValueAddress.startOf(name.last() + 1)), null);
        }
        var start = from == null || record.address().isBefore(from) ? record.address() : from;
        knownFrom = record.after();
        return record.isGap() || !record.hasIntactValue()
                ? new Span(new Range(start, record.address()), null)
                : new Span(new Range(start, record.after()), record);
    }

    /// Whether a new scan can begin in the middle of the file.
    boolean hasTable() {
        return hasTable;
    }

    /// Where the last record ends.
    long position() {
        return position;
    }

    /// The next record of the file's revisions whose metadata is intact.
    @Nullable ChangeReader nextRecord() throws IOException {
        var hasSkipped = false;
        for (var at = position; at < end; at++) {
            var record = recordAt(at);
            if (record != null && record.revision() > name.last()) {
                break;
            } else if (record != null) {
                knownFrom = hasSkipped ? null : knownFrom;
                position = at + record.recordBytes();
                return record;
            }
            hasSkipped = true;
        }
        knownFrom = hasSkipped ? null : knownFrom;
        position = end;
        return null;
    }

    private @Nullable ChangeReader recordAt(long at) throws IOException {
        var bytes = ChangeFormat.bytesIfPlausible(load(at, ChangeFormat.PREFIX_BYTES_MAX), name);
        if (bytes < 0 || bytes > Math.min(end - at, Integer.MAX_VALUE)) {
            return null;
        }
        var record = new ChangeReader(load(at, (int) bytes), name.place(at));
        try {
            return record.nextIfComplete() ? record : null;
        } catch (CorruptFileException _) {
            return null;
        }
    }

    /// At least `bytes` from `at` on, or all that is left.
    private ByteBuffer load(long at, int bytes) throws IOException {
        var wanted = Math.min(bytes, end - at);
        if (at < windowPosition || at + wanted > windowPosition + window.limit()) {
            if (wanted > WINDOW_BYTES) {
                // The record's length and the size of another member's file may both be false.
                // This fails unless the bytes exist, before memory is allocated for them.
                file.read(at + wanted - 1, ByteBuffer.allocate(1));
            }
            var loaded =
                    ByteBuffer.allocate((int) Math.min(Math.max(wanted, WINDOW_BYTES), end - at));
            file.read(at, loaded);
            window = loaded.clear();
            windowPosition = at;
        }
        var offset = (int) (at - windowPosition);
        return window.slice(offset, window.limit() - offset);
    }
}
