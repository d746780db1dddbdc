package io.balsa.kv.store.files;

import static io.balsa.kv.store.files.FileName.FINISHED;
import static io.balsa.kv.store.files.FileName.RECEIVED;
import static io.balsa.kv.store.files.FileName.TAIL;

import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Chooses the files for a checkpoint from a directory listing. There is no manifest: any set of
/// files that covers the checkpoint's revisions will do, and their names tell whether they do.
///
/// It changes nothing unless the files suffice, and [#apply] can be repeated after a crash.
final class Recovery {
    private static final int WINDOW_BYTES = 1 << 20;

    private final Disk disk;
    private final Checkpoint checkpoint;
    private final DamagedValues damagedValues;
    private final List<Candidate> chosen = new ArrayList<>();
    private final List<String> obsolete = new ArrayList<>();

    /// What a damaged value means in a file that is cut.
    private enum DamagedValues {
        /// The file ends before it.
        END_THE_FILE,
        /// The file is used, and marked as damaged. The record's metadata must be intact.
        ARE_KEPT
    }

    /// @param name the revisions that it can be used for
    /// @param scan of its usable records if it must be cut after them, otherwise null
    private record Candidate(FileName name, String nameOnDisk, @Nullable Scan scan) {}

    /// Keeps damaged values only if their revisions would otherwise be missing. If other files have
    /// them, the damage may be the torn end of a file that was never synced.
    static Recovery tolerant(Disk disk, Checkpoint checkpoint, boolean isStartup)
            throws IOException {
        try {
            return new Recovery(disk, checkpoint, isStartup, DamagedValues.END_THE_FILE);
        } catch (CorruptFileException _) {
            return new Recovery(disk, checkpoint, isStartup, DamagedValues.ARE_KEPT);
        }
    }

    /// Chooses as for a startup, but treats a damaged value in a file that is cut as a gap.
    static Recovery strict(Disk disk, Checkpoint checkpoint) throws IOException {
        return new Recovery(disk, checkpoint, true, DamagedValues.END_THE_FILE);
    }

    /// @param isStartup whether to cut off this member's revisions after the checkpoint. The log is
    ///   the only truth about them, and replays them
    /// @throws CorruptFileException if revisions are missing
    private Recovery(
            Disk disk, Checkpoint checkpoint, boolean isStartup, DamagedValues damagedValues)
            throws IOException {
        this.disk = disk;
        this.checkpoint = checkpoint;
        this.damagedValues = damagedValues;
        var received = FileName.list(disk, RECEIVED).stream().filter(checkpoint::canUse).toList();
        var candidates = new ArrayList<Candidate>();
        received.forEach(name -> candidates.add(new Candidate(name, name.with(RECEIVED), null)));
        var own = new ArrayList<>(FileName.list(disk, FINISHED));
        own.addAll(FileName.list(disk, TAIL));
        for (var name : own) {
            var isCut = name.isTail() || (isStartup && name.last() > checkpoint.revision());
            var candidate =
                    !checkpoint.canUse(name)
                            ? null
                            : isCut ? scan(name) : new Candidate(name, name.toString(), null);
            if (candidate == null || candidate.name.isCoveredBy(received)) {
                obsolete.add(name.toString());
            } else {
                candidates.add(candidate);
            }
        }
        for (var suffix : List.of(FileName.CLEANING, FileName.SUSPECT)) {
            FileName.list(disk, suffix).forEach(name -> obsolete.add(name.with(suffix)));
        }
        choose(candidates);
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    private void choose(List<Candidate> candidates) throws IOException {
        candidates.sort(Comparator.comparing(Candidate::name, FileName.ORDER));
        for (var candidate : candidates) {
            if (!chosen.isEmpty() && chosen.getLast().name.last() >= candidate.name.last()) {
                obsolete.add(candidate.nameOnDisk);
            } else {
                chosen.add(candidate);
            }
        }
        var needed = new FileName(Checkpoint.FIRST_CHANGE, checkpoint.revision(), 0);
        var gap = needed.firstGap(chosen.stream().map(Candidate::name).toList());
        if (gap <= needed.last()) {
            throw new CorruptFileException(
                    "revision %d is in no intact file, but the snapshot needs all up to %d"
                            .formatted(gap, needed.last()));
        }
    }

    /// The complete, usable revisions of a file, up to the checkpoint; null if there are none.
    private @Nullable Candidate scan(FileName name) throws IOException {
        try (var file = disk.open(name.toString())) {
            var scan = new Scan(file, checkpoint.revision());
            if (!scan.isComplete) {
                // Repeated for a table without the records of an incomplete revision.
                scan = new Scan(file, scan.lastRevision);
            }
            return scan.lastRevision < name.first()
                    ? null
                    : new Candidate(name.endingAt(scan.lastRevision), name.toString(), scan);
        }
    }

    /// Reads records up to a revision, or up to the first that is not usable.
    private final class Scan {
        final BlockTable table = new BlockTable();
        long lastRevision;
        boolean isDamaged;

        /// Whether the last record in the table ends its revision.
        boolean isComplete = true;

        Scan(DiskFile file, long revisionMax) throws IOException {
            var window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, file.size()));
            while (lastRevision < revisionMax) {
                var start = table.end();
                file.read(start, window.clear());
                var isLastWindow = start + window.position() >= file.size();
                if (!add(new ChangeReader(window.flip()), revisionMax) || isLastWindow) {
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
                for (var start = 0;
                        lastRevision < revisionMax && records.nextIfComplete();
                        start = records.end()) {
                    verifyValue(records);
                    var subRevision = records.isPut() ? records.subRevision() : -1;
                    table.add(records.revision(), subRevision, records.end() - start);
                    isComplete = records.isLast();
                    lastRevision = isComplete ? records.revision() : lastRevision;
                }
                return true;
            } catch (IOException torn) {
                return false;
            }
        }

        private void verifyValue(ChangeReader record) throws IOException {
            try {
                record.verifyValue();
            } catch (CorruptFileException damage) {
                if (damagedValues == DamagedValues.END_THE_FILE) {
                    throw damage;
                }
                isDamaged = true;
            }
        }
    }

    /// Verifies the checksums of the chosen files, newest first, until `bytesMax` have been read,
    /// and of those that have a suspect revision.
    void verify(long bytesMax) throws IOException {
        var suspects = FileName.list(disk, FileName.SUSPECT);
        var bytes = 0L;
        for (var candidate : chosen.reversed()) {
            var isSuspect = suspects.stream().anyMatch(candidate.name::overlaps);
            if (candidate.scan != null && candidate.scan.isDamaged && isSuspect) {
                throw new CorruptFileException(
                        candidate.nameOnDisk
                                + " is damaged, and a command needs one of its values");
            }
            if (candidate.scan == null && (bytes < bytesMax || isSuspect)) {
                var file =
                        RevisionFile.open(
                                disk,
                                candidate.name,
                                candidate.nameOnDisk.endsWith(RECEIVED) ? RECEIVED : FINISHED);
                try {
                    file.verify();
                    bytes += file.bytes();
                } finally {
                    file.close();
                }
            }
        }
    }

    /// Deletes the other files, and opens the chosen ones, in revision order.
    List<RevisionFile> apply() throws IOException {
        for (var name : obsolete) {
            disk.delete(name);
        }
        var files = new ArrayList<RevisionFile>();
        for (var candidate : chosen) {
            var name = candidate.name;
            var wanted = (candidate.scan == null ? name : name.endingAt(Long.MAX_VALUE)).toString();
            if (!candidate.nameOnDisk.equals(wanted)) {
                disk.rename(candidate.nameOnDisk, wanted);
            }
            if (candidate.scan == null) {
                files.add(RevisionFile.open(disk, name, FINISHED));
            } else {
                var writer = new RevisionWriter(disk, wanted, candidate.scan.table);
                writer.sync();
                var file = RevisionFile.growing(name, writer);
                if (candidate.scan.isDamaged) {
                    file.markDamaged();
                }
                files.add(file);
            }
        }
        return files;
    }
}
