package io.balsa.raft.log.shared;

import static io.balsa.base.check.Check.check;

import io.balsa.base.Disk;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Frees the oldest segments of the journal, so that a quiet group does not pin them.
///
/// A *pass* takes the oldest segment and appends its live entries to the journal again, in steps
/// between the groups' writes. Then it appends the state of every group, and deletes the segment.
/// The new records say nothing that was not true before, so a crash at any point is harmless.
///
/// Passes run while more than half of the journal is garbage, which bounds both the disk space and
/// the rewritten bytes. On a nearly full disk, they run while there is a segment of garbage.
///
/// A pass needs space before it frees any. The *reserve* is a file that holds this space. It is
/// deleted when a pass or a deletion finds the disk full, and groups cannot write until it exists
/// again.
final class JournalCleaner {
    static final String RESERVE = "reserve";

    /// One segment for entries that are all live, and one for the states.
    private static final int RESERVE_SEGMENTS = 2;

    /// With less free space than this many segments, the groups' snapshots need that of the entries
    /// that they replace.
    private static final int SHORT_SEGMENTS = 8;

    /// What a step reads if the groups write little.
    private static final long STEP_BYTES_MIN = 1 << 20;

    private final Disk disk;
    private final Journal journal;
    private final int segmentBytes;
    private boolean hasReserve;
    private boolean isDiskFull;

    /// Why the groups' last write failed, unless a segment has been freed since.
    private @Nullable DiskFullException rejection;

    /// The end of the journal at the last change by a group. Later records are the cleaner's own,
    /// and moving them again would free nothing.
    private long lastChange;

    /// The records that the current pass has yet to read; none between passes.
    private long next = 1;

    private long through;

    JournalCleaner(Disk disk, Journal journal, int segmentBytes) throws IOException {
        this.disk = disk;
        this.journal = journal;
        this.segmentBytes = segmentBytes;
        hasReserve = disk.exists(RESERVE);
        lastChange = journal.lastSequence();
        try {
            createReserve();
        } catch (DiskFullException e) {
            isDiskFull = true;
        }
    }

    private void createReserve() throws IOException {
        if (!hasReserve) {
            disk.create(RESERVE, (long) RESERVE_SEGMENTS * segmentBytes).close();
            hasReserve = true;
        }
    }

    /// Appends records of groups, which may not use the reserve.
    ///
    /// A failed attempt to create a file fills the disk with zeros first. Thousands of groups retry
    /// their writes, so no attempt is made until there is a chance of success.
    void appendOutsideReserve(List<GroupRecord> records) throws IOException {
        var neededBytes = (long) segmentBytes * (hasReserve ? 1 : RESERVE_SEGMENTS);
        if (rejection != null && disk.freeBytes() < neededBytes) {
            throw rejection;
        }
        try {
            createReserve();
            journal.append(records);
            isDiskFull = false;
            rejection = null;
        } catch (DiskFullException full) {
            isDiskFull = true;
            rejection = full;
            throw full;
        }
    }

    /// Appends records that lead to free space, and that can be repeated.
    void appendUsingReserve(List<GroupRecord> records) throws IOException {
        try {
            journal.append(records);
        } catch (DiskFullException full) {
            isDiskFull = true;
            if (!hasReserve) {
                throw full;
            }
            disk.delete(RESERVE);
            hasReserve = false;
            journal.append(records);
        }
    }

    /// A group has written, purged or been deleted.
    void onChange() {
        lastChange = journal.lastSequence();
    }

    /// Performs one step, if there is garbage to free. Returns whether another should follow.
    ///
    /// @param writtenBytes what the groups have written since the last step; cleaning must be
    ///   faster
    boolean step(long writtenBytes) throws IOException {
        if (next > through && !beginPass()) {
            return false;
        }
        List<GroupRecord> records;
        try {
            records = journal.records(next, through, Math.max(STEP_BYTES_MIN, 4 * writtenBytes));
        } catch (CorruptLogException corruption) {
            throw corruption;
        } catch (IOException e) {
            return false; // The next flush repeats the read.
        }
        check(!records.isEmpty(), "only the cleaner deletes records");
        try {
            appendUsingReserve(liveEntries(records));
            if (next + records.size() > through) {
                endPass();
            }
        } catch (DiskFullException e) {
            return false; // Others have taken the space. The next flush tries again.
        }
        next += records.size();
        return true;
    }

    private boolean beginPass() {
        var garbage = journal.sealedBytes() - journal.liveBytes();
        if (garbage < segmentBytes
                || journal.firstSequence() > lastChange
                || (garbage < journal.liveBytes() + segmentBytes && !isDiskShort())) {
            return false;
        }
        next = journal.firstSequence();
        through = journal.lastSequenceToFree(4 * journal.stateBytes());
        return next <= through;
    }

    private boolean isDiskShort() {
        return isDiskFull || disk.freeBytes() < (long) SHORT_SEGMENTS * segmentBytes;
    }

    /// New records for the entries of `records` that are still in use. Consecutive entries of a
    /// group are merged.
    private List<GroupRecord> liveEntries(List<GroupRecord> records) {
        var moved = new ArrayList<GroupRecord>();
        var runs = new LinkedHashMap<Long, List<Entry>>();
        for (var i = 0; i < records.size(); i++) {
            var group = records.get(i).group();
            var index = journal.index(group);
            for (var entry : records.get(i).entries()) {
                if (!index.isIn(entry.id().index(), next + i)) {
                    continue;
                }
                var run = runs.computeIfAbsent(group, unused -> new ArrayList<>());
                if (!run.isEmpty() && run.getLast().id().index() + 1 != entry.id().index()) {
                    addRecords(group, List.copyOf(run), moved);
                    run.clear();
                }
                run.add(entry);
            }
        }
        runs.forEach((group, run) -> addRecords(group, run, moved));
        return moved;
    }

    private void addRecords(long group, List<Entry> run, List<GroupRecord> records) {
        var state = journal.index(group).state();
        for (var part : GroupRecord.split(run, journal.recordBytesMax())) {
            records.add(new GroupRecord(group, state, part));
        }
    }

    /// The states make the groups' purges durable, and keep the ballots of quiet groups.
    private void endPass() throws IOException {
        appendUsingReserve(journal.states());
        journal.deleteThrough(through);
        rejection = null;
    }
}
