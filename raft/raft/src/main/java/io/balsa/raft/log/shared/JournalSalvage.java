package io.balsa.raft.log.shared;

import io.balsa.base.disk.Disk;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.segment.IntactEntries;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.shared.GroupIndex.GroupState;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/// Replaces a corrupt journal with one in which every group has an empty log, and a ballot that
/// records the loss.
///
/// Each record has the complete state of its group. So if a group has a record after the last
/// corrupt region, its ballot and its last entry are known. Any other group may have changed inside
/// that region, and its last entry is [Ballot#UNKNOWN].
///
/// The states are saved in a file while the journal is replaced, so a crash does not lose them.
final class JournalSalvage implements IntactEntries.Visitor {
    private static final String FILE = "salvage";
    private static final String UNFINISHED_FILE = "salvage.new";

    private final Map<Long, GroupState> states = new TreeMap<>();
    private final Map<Long, MembershipEntry> memberships = new TreeMap<>();
    private final Set<Long> afterLastGap = new HashSet<>();

    private JournalSalvage() {}

    /// Whether a crash has interrupted [#replace], which must then be repeated.
    static boolean isInterrupted(Disk disk) throws IOException {
        return disk.exists(FILE);
    }

    /// The latest membership of each group that can still be read in a corrupt journal, or
    /// [MembershipEntry#NONE].
    static Map<Long, MembershipEntry> intactMemberships(Disk disk) throws IOException {
        var salvage = new JournalSalvage();
        IntactEntries.scan(disk, salvage);
        return salvage.memberships;
    }

    /// The last entry of each group that can still be read in the quarantined journal.
    static Map<Long, EntryId> quarantinedEnds(Disk disk) throws IOException {
        var salvage = new JournalSalvage();
        IntactEntries.scan(disk, IntactEntries.quarantined(disk), salvage);
        var ends = new TreeMap<Long, EntryId>();
        salvage.states.forEach((group, state) -> ends.put(group, state.last()));
        return ends;
    }

    /// Quarantines the journal on `disk`, and creates the new one.
    static void replace(Disk disk, int segmentBytes) throws IOException {
        disk.delete(JournalCleaner.RESERVE); // The disk may be full.
        var records = load(disk);
        if (records == null) {
            var salvage = new JournalSalvage();
            IntactEntries.scan(disk, salvage);
            records = salvage.records();
            save(disk, records);
        }
        SegmentedLog.replace(disk, segmentBytes);
        try (var journal = Journal.open(disk, segmentBytes)) {
            journal.append(records);
        }
        disk.delete(FILE);
    }

    @Override
    public void onEntry(Entry entry) {
        try {
            var record = GroupRecord.read(entry.payload());
            if (record.state() == null) {
                states.remove(record.group());
                memberships.remove(record.group());
            } else {
                states.put(record.group(), record.state());
                afterLastGap.add(record.group());
                noteMemberships(record);
            }
        } catch (CorruptLogException e) {
            onGap();
        }
    }

    /// The cleaner moves old entries to the end, so the order of the records does not tell.
    private void noteMemberships(GroupRecord record) {
        var latest = memberships.getOrDefault(record.group(), MembershipEntry.NONE);
        for (var entry : record.entries()) {
            if (entry.kind() == Entry.Kind.MEMBERSHIP && entry.id().compareTo(latest.id()) > 0) {
                latest = new MembershipEntry(entry.id(), MembershipFormat.decode(entry.payload()));
            }
        }
        memberships.put(record.group(), latest);
    }

    @Override
    public void onGap() {
        afterLastGap.clear();
    }

    private List<GroupRecord> records() {
        var records = new ArrayList<GroupRecord>();
        states.forEach((group, state) -> {
            var lost = afterLastGap.contains(group) ? state.last() : Ballot.UNKNOWN;
            records.add(GroupRecord.of(group, state.afterCorruption(lost)));
        });
        return records;
    }

    /// The file has the records, then their CRC32C.
    private static void save(Disk disk, List<GroupRecord> records) throws IOException {
        var bytes = records.stream().mapToInt(GroupRecord::bytes).sum();
        var content = ByteBuffer.allocate(bytes + Integer.BYTES);
        records.forEach(record -> record.put(content));
        content.putInt(crc(content.slice(0, bytes)));
        disk.delete(UNFINISHED_FILE);
        try (var file = disk.grow(UNFINISHED_FILE)) {
            file.append(content.flip());
            file.sync();
        }
        disk.rename(UNFINISHED_FILE, FILE);
    }

    /// Null if there is no file, or it is corrupt.
    private static @Nullable List<GroupRecord> load(Disk disk) throws IOException {
        if (!disk.exists(FILE)) {
            return null;
        }
        try (var file = disk.open(FILE)) {
            var content = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(0, content);
            var bytes = content.capacity() - Integer.BYTES;
            if (bytes < 0 || crc(content.slice(0, bytes)) != content.getInt(bytes)) {
                return null;
            }
            var records = new ArrayList<GroupRecord>();
            content.position(0).limit(bytes);
            while (content.hasRemaining()) {
                records.add(GroupRecord.read(content));
            }
            return records;
        }
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
