package io.balsa.raft.log.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.Disk;
import io.balsa.base.GrowingFile;
import io.balsa.base.disk.MemoryDisk;
import io.balsa.base.disk.SmallFiles;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;

/// How far a log was committed, recorded outside of that log. A log that has lost its end, or that
/// is missing, could otherwise not be told from one that lags. Thread-safe.
///
///     committed        the latest entry that the member had stored and knew to be committed
///     milestones       committed entries at which recent terms began and ended
///     dropped-N-T.txt  committed entries from N on, which a leader has overwritten
///     dropped-by-M.txt member M has committed other entries than this one
///
/// `committed` is a series of checksummed records, of which the last intact one counts. It is only
/// evidence: a record that is lost makes it older, never wrong.
public final class CommitRecord {
    public static final int MILESTONES_MAX = 200;

    private static final String COMMITTED = "committed";
    private static final String MILESTONES = "milestones";
    private static final String DROPPED = "dropped-";
    private static final int RECORD_BYTES = 3 * Long.BYTES + Integer.BYTES;
    private static final int FILE_BYTES_MAX = 4_096;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int RECORDS_PER_SYNC = 10;

    private final SmallFiles files;
    private volatile EntryId committed = EntryId.NONE;
    private volatile List<Milestone> milestones;

    /// Written only under this object's lock.
    private volatile int unsyncedRecords;

    /// Reads the files. Changes nothing.
    public CommitRecord(Disk disk) throws IOException {
        files = new SmallFiles(disk, "unfinished");
        read(COMMITTED).forEach(entry -> committed = entry.id());
        milestones = read(MILESTONES);
    }

    /// One that is not stored, for a log whose end is recorded in another way.
    public static CommitRecord inMemory() throws IOException {
        return new CommitRecord(new MemoryDisk());
    }

    private List<Milestone> read(String name) throws IOException {
        var entries = new ArrayList<Milestone>();
        for (var bytes = files.read(name); bytes.remaining() >= RECORD_BYTES; ) {
            var record = bytes.slice(bytes.position(), RECORD_BYTES);
            bytes.position(bytes.position() + RECORD_BYTES);
            if (record.getInt(3 * Long.BYTES) == checksum(record)) {
                entries.add(
                        new Milestone(
                                new EntryId(record.getLong(), record.getLong()), record.getLong()));
            }
        }
        return List.copyOf(entries);
    }

    private static ByteBuffer encode(Milestone entry) {
        var record =
                ByteBuffer.allocate(RECORD_BYTES)
                        .putLong(entry.id().term())
                        .putLong(entry.id().index())
                        .putLong(entry.leadership());
        return record.putInt(checksum(record)).flip();
    }

    private static int checksum(ByteBuffer record) {
        var checksum = new CRC32C();
        checksum.update(record.slice(0, 3 * Long.BYTES));
        return (int) checksum.getValue();
    }

    // ---- The committed entry ----

    /// The latest entry that the member had stored and knew to be committed.
    public EntryId committed() {
        return committed;
    }

    /// Takes note of a later entry that another file has, without writing anything.
    public void raise(EntryId entry) {
        committed = entry;
    }

    /// Whether [#advance] would write anything. Never blocks.
    public boolean isBehind(EntryId entry) {
        return entry.index() > committed.index() || unsyncedRecords > 0;
    }

    /// Records `entry`, which survives the end of the process at once. Every tenth call syncs, and
    /// so does the first that has nothing new.
    ///
    /// @param entry not before [#committed]
    public synchronized void advance(EntryId entry) throws IOException {
        if (!isBehind(entry)) {
            return;
        }
        var isNew = entry.index() > committed.index();
        unsyncedRecords = isNew ? (unsyncedRecords + 1) % RECORDS_PER_SYNC : 0;
        committed = entry;
        try (var file = files.disk().grow(COMMITTED)) {
            if (file.size() + RECORD_BYTES <= FILE_BYTES_MAX && file.size() % RECORD_BYTES == 0) {
                file.append(encode(new Milestone(entry)));
                if (unsyncedRecords == 0) {
                    file.sync();
                }
                return;
            }
        }
        files.write(COMMITTED, encode(new Milestone(entry)));
    }

    /// Durably forgets the committed entry, whose loss has been recorded in another way. It remains
    /// a milestone.
    public synchronized void forget() throws IOException {
        if (committed.index() > 0) {
            setMilestones(milestonesWith(List.of()));
        }
        files.disk().delete(COMMITTED);
        committed = EntryId.NONE;
    }

    // ---- Milestones ----

    public List<Milestone> milestones() {
        return milestones;
    }

    /// Whether it has a milestone of this term or a later one.
    public boolean hasMilestone(long term) {
        return !milestones.isEmpty() && milestones.getLast().id().term() >= term;
    }

    /// The milestones once a later term has replaced the committed entry. Never blocks.
    ///
    /// @param next the first known entries of that term
    public List<Milestone> milestonesWith(List<Milestone> next) {
        var all = new ArrayList<>(milestones);
        if (next.isEmpty() || next.getFirst().id().term() != committed.term()) {
            all.add(new Milestone(committed));
        }
        all.addAll(next);
        all.removeIf(entry -> entry.id().index() == 0);
        return all.subList(Math.max(0, all.size() - MILESTONES_MAX), all.size());
    }

    public synchronized void setMilestones(List<Milestone> all) throws IOException {
        var content = ByteBuffer.allocate(all.size() * RECORD_BYTES);
        all.forEach(entry -> content.put(encode(entry)));
        files.write(MILESTONES, content.flip());
        milestones = List.copyOf(all);
    }

    // ---- Losses ----

    /// Keeps the entries from `first` up to the committed one in a file, as lines of index, term,
    /// kind and the payload in Base64. Returns its name.
    public synchronized String keep(LogStore log, long first) throws IOException {
        var name = "%s%d-%d.txt".formatted(DROPPED, first, committed.term());
        files.write(name, file -> writeLines(log, first, file));
        forget();
        return name;
    }

    private void writeLines(LogStore log, long first, GrowingFile file) throws IOException {
        var entries = log.read(first, committed.index(), BATCH_BYTES);
        while (!entries.isEmpty()) {
            for (var entry : entries) {
                var id = entry.id();
                file.append(
                        UTF_8.encode("%d %d %s ".formatted(id.index(), id.term(), entry.kind())));
                file.append(Base64.getEncoder().encode(entry.payload()));
                file.append(UTF_8.encode("\n"));
            }
            var next = entries.getLast().id().index() + 1;
            entries =
                    next > committed.index()
                            ? List.of()
                            : log.read(next, committed.index(), BATCH_BYTES);
        }
    }

    /// Leaves a note that `member` has committed other entries.
    public void reportLoss(long member, String text) throws IOException {
        files.write("%sby-%d.txt".formatted(DROPPED, member), UTF_8.encode(text + "\n"));
    }

    /// The files about losses that the operator has not deleted.
    public List<String> dropped() throws IOException {
        return files.disk().list().stream().filter(name -> name.startsWith(DROPPED)).toList();
    }
}
