package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;

import io.balsa.raft.log.segment.RecordHeader.RecordKind;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A complete frame that was read from disk.
///
/// @param offset the position of its opening marker
/// @param chain the checksum of its closing marker
record Frame(int offset, FrameMarker opening, List<RecordHeader> records, int chain) {
    /// The frame that begins with `opening` at the end of `segment`, or null if any part of it is
    /// corrupt or missing.
    static @Nullable Frame read(FileWindow window, Segment segment, FrameMarker opening)
            throws IOException {
        var offset = segment.end();
        var closingOffset = offset + opening.frameBytes() - SLOT_BYTES;
        var chain = window.slot(offset).getInt(0);
        var records = new ArrayList<RecordHeader>();
        var at = offset + SLOT_BYTES;
        while (at < closingOffset) {
            var header = RecordHeader.at(window.slot(at));
            if (header == null
                    || header.previous() != chain
                    || header.recordBytes() > closingOffset - at
                    || window.crc(at + 4, header.recordBytes() - 4) != header.crc()) {
                return null;
            }
            chain = header.crc();
            at += header.recordBytes();
            records.add(header);
        }
        var slot = window.slot(closingOffset);
        var closing = FrameMarker.at(slot, segment.place(closingOffset));
        return opening.closing(chain).equals(closing) && isComplete(opening, records)
                ? new Frame(offset, opening, records, slot.getInt(0))
                : null;
    }

    private static boolean isComplete(FrameMarker opening, List<RecordHeader> records) {
        for (var i = 0; i < records.size(); i++) {
            var record = records.get(i);
            if (record.id().index() != opening.firstIndex() + i
                    || (i > 0 && record.kind() == RecordKind.BASE)) {
                return false;
            }
        }
        return records.size() == opening.records();
    }

    /// The entry after which the log begins from this frame on; null if that does not change.
    @Nullable EntryId base() {
        return hasBase() ? records.getFirst().id() : null;
    }

    private boolean hasBase() {
        return !records.isEmpty() && records.getFirst().kind() == RecordKind.BASE;
    }

    /// The frame drops all earlier entries from this index on.
    long nextIndex() {
        return opening.firstIndex() + (hasBase() ? 1 : 0);
    }

    List<RecordHeader> entries() {
        return records.subList(hasBase() ? 1 : 0, records.size());
    }

    /// The position of the first entry's record.
    int entriesOffset() {
        return offset + (hasBase() ? 2 : 1) * SLOT_BYTES;
    }

    int[] payloadBytes() {
        return entries().stream().mapToInt(RecordHeader::payloadBytes).toArray();
    }

    /// The content of a frame, or of several if it is too large for one.
    ///
    /// @param base the entry after which the log begins from now on, which voids everything before;
    ///   null if that does not change
    /// @param nextIndex earlier entries from here on are dropped
    /// @param entries the new entries from there on
    record FrameContent(@Nullable EntryId base, long nextIndex, List<Entry> entries) {
        static FrameContent of(LogWrite write) {
            return new FrameContent(write.reset(), write.keepThrough() + 1, write.entries());
        }

        /// The index of the first record, which may be that of the base.
        long firstIndex() {
            return base == null ? nextIndex : base.index();
        }

        int records() {
            return (base == null ? 0 : 1) + entries.size();
        }

        /// The distance from the frame's start to the first entry's record.
        int entriesOffset() {
            return base == null ? LogFormat.SLOT_BYTES : 2 * LogFormat.SLOT_BYTES;
        }

        boolean isEmpty() {
            return base == null && entries.isEmpty();
        }

        /// The size of a single frame with all of this content, including both markers.
        long frameBytes() {
            long bytes = (long) entriesOffset() + LogFormat.SLOT_BYTES;
            for (var entry : entries) {
                bytes += LogFormat.recordBytes(entry.payloadBytes());
            }
            return bytes;
        }

        /// As many of the entries as fit into a frame of `freeBytes`.
        FrameContent fitting(int freeBytes) {
            long bytes = (long) entriesOffset() + LogFormat.SLOT_BYTES;
            var count = 0;
            for (var entry : entries) {
                bytes += LogFormat.recordBytes(entry.payloadBytes());
                if (bytes > freeBytes) {
                    break;
                }
                count++;
            }
            return first(count);
        }

        /// The first `count` entries, or all if there are fewer.
        FrameContent first(int count) {
            return new FrameContent(
                    base, nextIndex, entries.subList(0, Math.min(count, entries.size())));
        }

        /// The rest after the first `count` entries.
        FrameContent after(int count) {
            return new FrameContent(
                    null, nextIndex + count, entries.subList(count, entries.size()));
        }

        int[] payloadBytes() {
            var bytes = new int[entries.size()];
            var count = 0;
            for (var entry : entries) {
                bytes[count++] = entry.payloadBytes();
            }
            return bytes;
        }
    }
}
