package io.balsa.raft.log.shared;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Disk;
import io.balsa.raft.log.directory.QuarantinedFiles;
import io.balsa.raft.log.segment.IntactEntries;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Replaces a corrupt journal with one that has all its intact records.
///
/// Each record has the complete state of its group. So a group with a record after the last *gap*,
/// a corrupt region, has its ballot and knows its last entry. If it has all its entries too, it has
/// lost nothing; otherwise it is damaged, and repaired like any log ([GroupFiles]). Any other group
/// may have changed inside the gap, and may have voted there. It keeps its entries, and its ballot
/// records a loss up to [Ballot#UNKNOWN].
///
/// A lost record may also have replaced earlier entries. So those from before a gap stay only if
/// the group's next record proves them.
///
/// **Crashes.** The old segments are quarantined first, and only read from then on. A marker file
/// exists until the new journal is complete, and makes the next start begin again.
final class JournalSalvage {
    private static final Logger LOG = LoggerFactory.getLogger(SharedLog.class);
    private static final String CORRUPT = "salvage";

    /// The marker if records are known to be missing at the end.
    private static final String SHORT = "salvage.short";

    private static final int BATCH_BYTES = 4 << 20;

    private final Disk disk;
    private final List<String> segments;

    /// Where each group's entries are.
    private final Map<Long, GroupIndex> groups = new TreeMap<>();

    private final Set<Long> afterLastGap = new HashSet<>();

    private JournalSalvage(Disk disk) throws IOException {
        this.disk = disk;
        segments = IntactEntries.quarantined(disk);
        scan(this::index, afterLastGap::clear);
    }

    /// Whether a crash has interrupted a salvage, which must then be [finished][#finish].
    static boolean isInterrupted(Disk disk) throws IOException {
        return disk.exists(CORRUPT) || disk.exists(SHORT);
    }

    /// The last entry of each group that can still be read in the quarantined journal.
    static Map<Long, EntryId> quarantinedEnds(Disk disk) throws IOException {
        var ends = new TreeMap<Long, EntryId>();
        new JournalSalvage(disk)
                .groups.forEach((group, index) -> ends.put(group, index.state().last()));
        return ends;
    }

    /// Marks the journal on `disk` as corrupt, durably.
    ///
    /// @param isShort whether it has lost records after its last intact one
    static void begin(Disk disk, boolean isShort) throws IOException {
        disk.delete(JournalCleaner.RESERVE); // The disk may be full.
        QuarantinedFiles.keep(disk);
        disk.grow(isShort ? SHORT : CORRUPT).close();
    }

    /// Quarantines the journal, and creates the new one. Groups for whose entries the disk has no
    /// space are damaged, and get them from their other members.
    static void finish(Disk disk, int segmentBytes) throws IOException {
        disk.delete(JournalCleaner.RESERVE);
        SegmentedLog.replace(disk, segmentBytes);
        var salvage = new JournalSalvage(disk);
        if (disk.exists(SHORT)) {
            salvage.afterLastGap.clear();
        }
        try (var journal = Journal.open(disk, segmentBytes)) {
            salvage.copyTo(journal);
        }
        disk.delete(CORRUPT);
        disk.delete(SHORT);
    }

    private interface RecordVisitor {
        void visit(GroupRecord record, long sequence) throws IOException;
    }

    private void scan(RecordVisitor records, Runnable gaps) throws IOException {
        IntactEntries.scan(
                disk,
                segments,
                new IntactEntries.Visitor() {
                    @Override
                    public void onEntry(Entry entry) throws IOException {
                        GroupRecord record;
                        try {
                            record = GroupRecord.read(entry.payload());
                        } catch (CorruptLogException malformed) {
                            onGap();
                            return;
                        }
                        records.visit(record, entry.id().index());
                    }

                    @Override
                    public void onGap() {
                        gaps.run();
                    }
                });
    }

    private void index(GroupRecord record, long sequence) {
        var state = record.state();
        if (state == null) {
            groups.remove(record.group());
            return;
        }
        var index = groups.computeIfAbsent(record.group(), unused -> new GroupIndex());
        if (afterLastGap.add(record.group())) {
            var proofs = new ArrayList<>(List.of(state.last()));
            record.entries().stream().limit(1).forEach(entry -> proofs.add(entry.id()));
            index.keepOnlyProvenBy(proofs);
        }
        index.apply(state, record.entries(), sequence);
    }

    private GroupState stateOf(long group) {
        var state = requireNonNull(groups.get(group)).state();
        return afterLastGap.contains(group)
                ? state
                : state.withBallot(state.ballot().withCorruption(Ballot.UNKNOWN));
    }

    /// The states come first, so that a full disk costs only entries.
    private void copyTo(Journal journal) throws IOException {
        journal.append(
                groups.keySet().stream()
                        .map(group -> GroupRecord.of(group, stateOf(group)))
                        .toList());
        var batch = new ArrayList<GroupRecord>();
        var batchBytes = new long[1];
        try {
            scan(
                    (record, sequence) -> {
                        if (addLiveEntries(record, sequence, batch)) {
                            batchBytes[0] += record.bytes();
                        }
                        if (batchBytes[0] >= BATCH_BYTES) {
                            journal.append(batch);
                            batch.clear();
                            batchBytes[0] = 0;
                        }
                    },
                    () -> {});
            journal.append(batch);
        } catch (DiskFullException full) {
            LOG.warn(
                    "the disk has no space for all intact entries of the shared log; other"
                            + " members will resend the rest");
        }
    }

    /// Returns whether `record` has any entry that is still in use.
    private boolean addLiveEntries(GroupRecord record, long sequence, List<GroupRecord> batch) {
        var index = groups.get(record.group());
        var before = batch.size();
        var run = new ArrayList<Entry>();
        for (var entry : record.entries()) {
            if (index != null
                    && index.isIn(entry.id().index(), sequence)
                    && index.idAt(entry.id().index()).equals(entry.id())) {
                run.add(entry);
            } else {
                addRun(record.group(), run, batch);
            }
        }
        addRun(record.group(), run, batch);
        return batch.size() > before;
    }

    private void addRun(long group, List<Entry> run, List<GroupRecord> batch) {
        if (!run.isEmpty()) {
            batch.add(new GroupRecord(group, stateOf(group), List.copyOf(run)));
            run.clear();
        }
    }
}
