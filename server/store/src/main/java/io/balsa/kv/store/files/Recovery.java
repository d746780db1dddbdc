package io.balsa.kv.store.files;

import static io.balsa.kv.store.files.FileName.FINISHED;
import static io.balsa.kv.store.files.FileName.KEPT;
import static io.balsa.kv.store.files.FileName.RECEIVED;
import static io.balsa.kv.store.files.FileName.TAIL;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.disk.TolerantDisk;
import io.balsa.kv.store.model.ValueAddress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses the files for a checkpoint from a directory listing. There is no manifest: any set of
/// files that covers the checkpoint's revisions will do, and their names tell whether they do.
///
/// Damage is no reason to fail, or to delete anything: a [Rebuild] repairs damaged and missing
/// files while the member runs. [#apply] can be repeated after a crash.
final class Recovery {
    private static final int WINDOW_BYTES = 1 << 20;

    private final Disk disk;
    private final Checkpoint checkpoint;
    private final List<Candidate> chosen = new ArrayList<>();
    private final List<FileName> missing = new ArrayList<>();
    private final Set<String> obsolete = new LinkedHashSet<>();

    /// The checkpoint that they were cleaned for is lost. They wait for a later one.
    private final List<FileName> cleanedFurther = new ArrayList<>();

    /// @param name the revisions that it can be used for
    /// @param table of its usable records if it must be cut after them, otherwise null
    private record Candidate(
            FileName name, String nameOnDisk, @Nullable BlockTable table, boolean isDamaged) {
        Candidate(FileName name, String nameOnDisk) {
            this(name, nameOnDisk, null, false);
        }
    }

    /// @param isStartup whether to cut off this member's revisions after the checkpoint. The log is
    ///   the only truth about them, and replays them
    Recovery(Disk disk, Checkpoint checkpoint, boolean isStartup) throws IOException {
        this.disk = disk;
        this.checkpoint = checkpoint;
        var received = FileName.list(disk, RECEIVED).stream().filter(checkpoint::canUse).toList();
        var candidates = new ArrayList<Candidate>();
        received.forEach(name -> candidates.add(new Candidate(name, name.with(RECEIVED))));
        var own = new ArrayList<>(FileName.list(disk, FINISHED));
        own.addAll(FileName.list(disk, TAIL));
        own.sort(FileName.ORDER);
        var torn = new ArrayList<FileName>();
        for (var name : own) {
            var isCut = name.isTail() || (isStartup && name.last() > checkpoint.revision());
            var candidate =
                    !checkpoint.canUse(name)
                            ? null
                            : isCut ? cut(name, torn) : new Candidate(name, name.toString());
            if (name.cleanedAt() > Math.max(0, checkpoint.compactedRevision())) {
                cleanedFurther.add(name);
            } else if (candidate == null || candidate.name.isCoveredBy(received)) {
                obsolete.add(name.toString());
            } else {
                candidates.add(candidate);
            }
        }
        for (var suffix : List.of(FileName.CLEANING, FileName.REPAIRING)) {
            FileName.list(disk, suffix).forEach(name -> obsolete.add(name.with(suffix)));
        }
        choose(candidates);
        torn.reversed().forEach(this::keepIfNeeded);
    }

    private void choose(List<Candidate> candidates) {
        candidates.sort(Comparator.comparing(Candidate::name, FileName.ORDER));
        var next = Checkpoint.FIRST_CHANGE;
        for (var candidate : candidates) {
            if (candidate.name.last() < next) {
                obsolete.add(candidate.nameOnDisk);
                continue;
            } else if (candidate.name.first() > next) {
                missing.add(new FileName(next, candidate.name.first() - 1, 0));
            }
            chosen.add(candidate);
            next = candidate.name.last() + 1;
        }
        if (next <= checkpoint.revision()) {
            missing.add(new FileName(next, checkpoint.revision(), 0));
        }
    }

    /// If other files have the revisions after its first bad record, a file may just have been torn
    /// by a crash. Otherwise it was synced, so it is damaged, and is kept whole.
    private void keepIfNeeded(FileName torn) {
        var gap = missing.stream().filter(torn::overlaps).findFirst().orElse(null);
        if (gap == null) {
            return;
        }
        var name = torn.endingAt(Math.min(lastRevision(torn), gap.last()));
        if (name.last() < Math.max(name.first(), gap.first())) {
            return;
        }
        missing.remove(gap);
        if (gap.first() < name.first()) {
            missing.add(gap.endingAt(name.first() - 1));
        }
        if (name.last() < gap.last()) {
            missing.add(new FileName(name.last() + 1, gap.last(), 0));
        }
        missing.sort(FileName.ORDER);
        obsolete.remove(torn.toString());
        chosen.removeIf(candidate -> candidate.nameOnDisk.equals(torn.toString()));
        chosen.add(new Candidate(name, torn.toString(), null, true));
    }

    /// A tail has a block table if a crash came just before its renaming. It then ends with its
    /// last record: under a longer name, it would claim that the later revisions have no changes.
    private long lastRevision(FileName name) {
        if (name.isTail()) {
            try (var file = disk.open(name.toString())) {
                var finished = name.endingAt(Long.MAX_VALUE - 1);
                var scan = new FileScan(file, finished, ValueAddress.startOf(name.first()));
                for (var span = scan.next(); span != null; span = scan.next()) {
                    if (span.range().end().revision() > finished.last()) {
                        return span.range().start().revision() - 1;
                    }
                }
            } catch (IOException _) {
                // Damage is no reason to fail.
            }
        }
        return name.last();
    }

    /// The complete, intact revisions at the start of a file, up to the checkpoint; null if there
    /// are none. Adds the file to `torn` if something unreadable follows them.
    private @Nullable Candidate cut(FileName name, List<FileName> torn) throws IOException {
        var scan = Scan.of(disk, name, checkpoint.revision());
        if (scan.lastRevision < checkpoint.revision() && scan.table.end() < scan.fileBytes) {
            torn.add(name);
        }
        return scan.lastRevision < name.first()
                ? null
                : new Candidate(
                        name.endingAt(scan.lastRevision), name.toString(), scan.table, false);
    }

    /// Reads records up to a revision, or up to the first that is not intact.
    private static final class Scan {
        final BlockTable table = new BlockTable();
        long lastRevision;

        /// Whether the last record in the table ends its revision.
        boolean isComplete = true;

        final long fileBytes;

        /// Its table has no records of an incomplete revision.
        static Scan of(Disk disk, FileName name, long revisionMax) throws IOException {
            try (var file = disk.open(name.toString())) {
                var scan = new Scan(name, file, revisionMax);
                return scan.isComplete ? scan : new Scan(name, file, scan.lastRevision);
            }
        }

        private Scan(FileName name, DiskFile file, long revisionMax) throws IOException {
            fileBytes = file.size();
            var window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, file.size()));
            while (lastRevision < revisionMax) {
                var start = table.end();
                file.read(start, window.clear());
                var isLastWindow = start + window.position() >= file.size();
                if (!add(new ChangeReader(window.flip(), name.place(start)), revisionMax)
                        || isLastWindow) {
                    return;
                }
                if (table.end() == start) {
                    window =
                            ByteBuffer.allocate(
                                    Math.toIntExact(
                                            Math.min(2L * window.capacity(), file.size() - start)));
                }
            }
        }

        /// Returns whether to continue.
        private boolean add(ChangeReader records, long revisionMax) {
            try {
                while (lastRevision < revisionMax && records.nextIfComplete()) {
                    records.verifyValue();
                    table.add(records);
                    isComplete = records.after().subRevision() == 0;
                    lastRevision = isComplete ? records.after().revision() - 1 : lastRevision;
                }
                return true;
            } catch (IOException _) {
                return false;
            }
        }
    }

    /// A received file stands in for those that it covers, so only an intact one may become that.
    static void keepForLaterCheckpoint(Disk disk, FileName name) throws IOException {
        var suffix = RECEIVED;
        var file = RevisionFile.open(disk, name, FINISHED);
        try {
            file.verify();
        } catch (IOException _) {
            suffix = KEPT;
        } finally {
            file.close();
        }
        disk.rename(name.toString(), name.with(suffix));
    }

    /// See [Upkeep#keepBeyond]. Can be repeated after a crash.
    static void keepBeyond(Checkpoint checkpoint, Disk disk) throws IOException {
        for (var name : FileName.list(disk, FINISHED)) {
            if (name.last() > checkpoint.revision()) {
                disk.rename(name.toString(), name.with(KEPT));
            }
        }
        for (var name : FileName.list(disk, TAIL)) {
            var last = lastRecord(new TolerantDisk(disk), name);
            if (last > checkpoint.revision()) {
                try (var file = disk.grow(name.toString())) {
                    file.sync();
                }
                disk.rename(name.toString(), name.endingAt(last).with(KEPT));
            }
        }
    }

    /// The revision of the last readable one; 0 if there is none.
    private static long lastRecord(Disk disk, FileName name) throws IOException {
        try (var file = disk.open(name.toString())) {
            var scan = new FileScan(file, name, ValueAddress.startOf(name.first()));
            var revision = 0L;
            for (var record = scan.nextRecord(); record != null; record = scan.nextRecord()) {
                revision = record.revision();
            }
            return revision;
        }
    }

    /// What the checkpoint needs and lacks, apart from damage in finished files.
    List<String> problems() {
        return Stream.concat(
                        chosen.stream()
                                .filter(Candidate::isDamaged)
                                .map(each -> each.nameOnDisk + " is damaged"),
                        missing.stream()
                                .map(name ->
                                        "revisions %d to %d are in no file"
                                                .formatted(name.first(), name.last())))
                .toList();
    }

    /// Deletes the other files, and opens the chosen ones.
    List<RevisionFile> apply() throws IOException {
        for (var name : obsolete) {
            disk.delete(name);
        }
        for (var name : cleanedFurther) {
            keepForLaterCheckpoint(disk, name);
        }
        var files = new ArrayList<RevisionFile>();
        for (var candidate : chosen) {
            var name = candidate.name;
            var table = candidate.table;
            var wanted = (table == null ? name : name.endingAt(Long.MAX_VALUE)).toString();
            if (!candidate.nameOnDisk.equals(wanted)) {
                disk.rename(candidate.nameOnDisk, wanted);
            }
            if (table == null) {
                files.add(RevisionFile.open(disk, name, FINISHED));
            } else {
                var writer = new RevisionWriter(disk, name.endingAt(Long.MAX_VALUE), TAIL, table);
                writer.sync();
                files.add(RevisionFile.growing(name, writer));
            }
            if (candidate.isDamaged) {
                files.getLast().markDamaged();
            }
        }
        missing.forEach(name -> files.add(RevisionFile.missing(name)));
        return files;
    }
}
