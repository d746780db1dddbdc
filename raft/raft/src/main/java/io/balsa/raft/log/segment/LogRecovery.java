package io.balsa.raft.log.segment;

import static io.balsa.raft.log.segment.LogFormat.SLOT_BYTES;
import static io.balsa.raft.log.segment.LogFormat.corruption;

import io.balsa.base.Disk;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.segment.RecordHeader.RecordKind;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.RecoveredLog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads a log from its disk: every frame of every segment, in the order in which they were
/// written.
///
/// Earlier segments may have been purged. The header of the first remaining one names the last
/// entry before it. If frames have dropped that entry later, only [LogBaseFile] knows after which
/// entry the log begins. docs/internals/log-format.md proves that it is the right one.
final class LogRecovery {
    private final Disk disk;
    private final LogBaseFile.Base base;
    private final SegmentChain segments;
    private final EntryIndex index = new EntryIndex();
    private final EntrySizeTable sizes = new EntrySizeTable(1);
    private final TermStarts terms = new TermStarts();
    private final List<MembershipEntry> memberships = new ArrayList<>();
    private final List<String> repairs = new ArrayList<>();
    private BaseSource baseSource = BaseSource.HEADER;

    /// Where recovery learned the entry after which the log begins.
    private enum BaseSource {
        /// The header of the first segment names it.
        HEADER,
        /// A frame dropped the entry that the header names, so only the index is known.
        CUT,
        /// A frame names it.
        RESET
    }

    /// Opened segments are added to `segments`, even if reading them fails.
    LogRecovery(Disk disk, LogBaseFile.Base base, SegmentChain segments) {
        this.disk = disk;
        this.base = base;
        this.segments = segments;
    }

    EntryIndex index() {
        return index;
    }

    /// The repairs, as human-readable sentences.
    List<String> repairs() {
        return repairs;
    }

    RecoveredLog recovery(Ballot ballot) {
        var slice = new LogSlice(terms.base(), terms.list(), sizes.lastIndex(), memberships);
        return new RecoveredLog(ballot, slice, sizes);
    }

    TermStarts terms() {
        return terms;
    }

    /// Reads all segments, and truncates a torn last write.
    ///
    /// @param isNew whether the only segment was just created; its zeros are not read then
    void run(boolean isNew) throws IOException {
        var names = new ArrayList<>(disk.list().stream().filter(Segment::isName).toList());
        names.removeIf(name -> Segment.isNameBefore(name, base.segment()));
        for (var i = 0; i < names.size(); i++) {
            if (!names.get(i).equals(Segment.name(base.segment() + i))) {
                throw corruption(Segment.name(base.segment() + i), 0, "the segment is missing");
            }
        }
        read(base.segment() + names.size() - 1, isNew);
    }

    private void read(long last, boolean isNew) throws IOException {
        for (var number = base.segment(); ; number++) {
            if (number > last) {
                throw corruption(Segment.name(number), 0, "the segment is missing");
            }
            var scan = new SegmentScan(open(number));
            for (var frame = isNew ? null : scan.next(); frame != null; frame = scan.next()) {
                accept(scan, frame);
            }
            if (scan.ending() != SegmentScan.Ending.SEALED) {
                checkBase(scan);
                undoIncompleteRoll(scan, number + 1, last);
                cut(scan);
                segments.last().reopenToAppend(disk);
                return;
            }
        }
    }

    private Segment open(long number) throws IOException {
        var file = disk.open(Segment.name(number));
        try {
            var header = SegmentHeader.read(file);
            if (header.number() != number || header.previous() != chain()) {
                throw corruption(
                        file.name(), 0, "the segment belongs to another position or another log");
            }
            if (segments.isEmpty()) {
                resetAfter(header.lastEntry(), BaseSource.HEADER);
            } else if (!isLastEntry(header.lastEntry())) {
                throw corruption(
                        file.name(), 0, "the segment does not follow entry " + terms.lastEntry());
            }
            if (header.bytes() != file.size()) {
                throw corruption(
                        file.name(),
                        file.size(),
                        "the file had %,d bytes when it was created".formatted(header.bytes()));
            }
            var segment = new Segment(header, file);
            segments.add(segment);
            return segment;
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private int chain() {
        return segments.isEmpty() ? base.chain() : segments.last().chain();
    }

    private boolean isLastEntry(EntryId entry) {
        var isTermUnknown = baseSource == BaseSource.CUT && terms.list().isEmpty();
        return isTermUnknown
                ? entry.index() == terms.lastEntry().index()
                : entry.equals(terms.lastEntry());
    }

    private void resetAfter(EntryId entry, BaseSource how) {
        index.reset(entry.index());
        sizes.reset(entry.index());
        terms.reset(entry);
        memberships.clear();
        baseSource = how;
    }

    /// A purged entry cannot have been dropped later. So the last entry before the first segment is
    /// still the one that was stored.
    private void checkBase(SegmentScan scan) throws IOException {
        var entry = baseSource == BaseSource.CUT ? base.entry() : terms.base();
        if ((baseSource != BaseSource.RESET && !entry.equals(base.entry()))
                || entry.index() != terms.base().index()
                || (!terms.list().isEmpty() && entry.term() > terms.list().getFirst().term())) {
            throw scan.corruption(
                    "the log begins after %s here, but after %s according to its base file"
                            .formatted(terms.base(), base.entry()));
        }
        terms.setBase(entry);
    }

    /// A roll creates the new segment, seals the previous one, and only then writes to the new one.
    /// After a crash in between, it is empty and not yet part of the log.
    private void undoIncompleteRoll(SegmentScan scan, long next, long last) throws IOException {
        if (next > last) {
            return;
        }
        var isTornFrame = scan.ending() == SegmentScan.Ending.TORN && !scan.isTornMark();
        if (next < last || isTornFrame || !isUnused(disk, Segment.name(next))) {
            throw scan.corruption("the log ends here, but continues in " + Segment.name(next));
        }
        disk.delete(Segment.name(next));
        repairs.add(Segment.name(next) + ": removed an unused segment");
    }

    /// Whether the segment is empty after its header.
    static boolean isUnused(Disk disk, String name) throws IOException {
        try (var file = disk.open(name)) {
            var size = Math.toIntExact(file.size()) & -SLOT_BYTES;
            return size <= SegmentHeader.BYTES
                    || new FileWindow(file, size).isEmpty(SegmentHeader.BYTES, size);
        }
    }

    private void cut(SegmentScan scan) throws IOException {
        if (scan.ending() == SegmentScan.Ending.TORN) {
            var name = segments.last().file().name();
            var offset = segments.last().end();
            repairs.add(
                    "%s, offset %,d: truncated %,d bytes of a write torn by a crash"
                            .formatted(name, offset, scan.cut()));
        }
    }

    /// Deletes purged segments that a crash left behind. Both copies of the base must be durable
    /// first.
    void deletePurged() throws IOException {
        for (var name : disk.list()) {
            if (Segment.isName(name) && Segment.isNameBefore(name, base.segment())) {
                disk.delete(name);
                repairs.add(name + ": removed a purged segment");
            }
        }
    }

    private void accept(SegmentScan scan, Frame frame) throws IOException {
        var next = frame.nextIndex();
        if (frame.base() != null) {
            resetAfter(frame.base(), BaseSource.RESET);
        } else if (next <= terms.base().index() && next >= 1 && baseSource != BaseSource.RESET) {
            resetAfter(new EntryId(0, next - 1), BaseSource.CUT);
        } else if (next <= terms.base().index() || next > sizes.lastIndex() + 1) {
            throw scan.corruption("a frame starts at entry " + next + " and leaves a gap");
        } else {
            truncateAfter(next - 1);
        }
        var offset = frame.entriesOffset();
        for (var record : frame.entries()) {
            append(scan, record, offset);
            offset += record.recordBytes();
        }
        index.replace(segments.last(), frame.entriesOffset(), next, frame.payloadBytes());
    }

    private void truncateAfter(long keepThrough) {
        sizes.truncateAfter(keepThrough);
        terms.truncateAfter(keepThrough);
        while (!memberships.isEmpty() && memberships.getLast().index() > keepThrough) {
            memberships.removeLast();
        }
    }

    private void append(SegmentScan scan, RecordHeader record, int offset) throws IOException {
        var term = record.id().term();
        if (term < terms.lastEntry().term()) {
            throw scan.corruption("entry " + record.id() + " follows " + terms.lastEntry());
        }
        terms.append(record.id());
        sizes.append(record.payloadBytes());
        if (record.kind() == RecordKind.MEMBERSHIP) {
            memberships.add(new MembershipEntry(record.id(), membership(scan, record, offset)));
        }
    }

    private static Membership membership(SegmentScan scan, RecordHeader record, int offset)
            throws IOException {
        try {
            return MembershipFormat.decode(scan.payload(record, offset));
        } catch (IllegalArgumentException unknown) {
            throw scan.corruption("entry " + record.id() + ": " + unknown.getMessage());
        }
    }
}
