package io.balsa.raft.log.segment;

import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;

import org.jspecify.annotations.Nullable;

import java.util.List;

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
        return new FrameContent(null, nextIndex + count, entries.subList(count, entries.size()));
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
