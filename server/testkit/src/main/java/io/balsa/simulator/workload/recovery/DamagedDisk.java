package io.balsa.simulator.workload.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.Disk;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.fault.BitRot;
import io.balsa.simulator.property.recovery.Disaster;
import io.balsa.simulator.property.recovery.Disaster.Harm;
import io.balsa.simulator.world.Choice;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The disk of a member that is down, and what is left on it after one [Harm].
final class DamagedDisk {
    private static final String FRAME_START = "OPEN";

    /// The position of [#FRAME_START] in a marker.
    private static final int KIND_OFFSET = 28;

    final SimulatedServer member;
    final Harm harm;

    private final RandomGenerator random;
    private final Set<Long> revisions = new HashSet<>();
    private final String storeBefore;
    private final long purgedIndex;
    private final long lastIndex;
    private long snapshotIndex;
    private boolean hasAllFiles = true;

    /// The entries of the damaged frame.
    private long firstDamaged;

    private long endOfDamaged;

    /// @param damagedRevisions of all members. It damages another, and adds that
    DamagedDisk(
            SimulatedServer member,
            Harm harm,
            Ledger ledger,
            Set<Long> damagedRevisions,
            SplittableRandom random)
            throws IOException {
        this.member = member;
        this.harm = harm;
        this.random = random;
        var disk = member.disk();
        disk.powerOn();
        storeBefore = revisionFiles();
        try (var stores = member.openStores()) {
            var snapshot = stores.snapshots().latest();
            snapshotIndex = snapshot == null ? 0 : snapshot.last().index();
            purgedIndex = stores.log().recovery().log().previous().index();
            lastIndex = stores.lastEntry().index();
        }
        switch (harm) {
            case LOG_RECORD -> {
                var damaged = damageFrame();
                var segment = Choice.any(names(disk, ".*\\.log"), random);
                if (random.nextInt(4) == 0
                        && !segment.equals(damaged)
                        && Disaster.contentOf(disk, segment).contains(FRAME_START)) {
                    flip(segment, random.nextInt(KIND_OFFSET)); // Its header.
                }
            }
            case SNAPSHOT -> damageSnapshot();
            case VALUE -> {
                var before = Set.copyOf(damagedRevisions);
                new BitRot(member, ledger, random).inflictOnAnother(damagedRevisions);
                damagedRevisions.stream()
                        .filter(each -> !before.contains(each))
                        .forEach(revisions::add);
            }
            case REVISION_FILE -> {
                hasAllFiles = false;
                deleteRevisionFile(damagedRevisions);
            }
            case LOG_END -> {
                var segments = names(disk, ".*\\.log");
                for (var name :
                        segments.subList(random.nextInt(segments.size()), segments.size())) {
                    disk.delete(name);
                }
            }
            case BALLOT -> disk.delete("ballot");
            case EMPTY -> member.wipe();
            case NONE, OLDER_COPY, FORCED -> {}
        }
    }

    private static List<String> names(Disk disk, String pattern) throws IOException {
        return disk.list().stream().filter(name -> name.matches(pattern)).toList();
    }

    /// Prefers one with a revision that is damaged on another member.
    private void deleteRevisionFile(Set<Long> damaged) throws IOException {
        var names = names(member.storeDisk(), ".*\\.(rev|tail)");
        var first = damaged.stream().mapToLong(Long::longValue).min().orElse(0);
        var before = names.stream().filter(name -> firstRevision(name) <= first).toList();
        if (!names.isEmpty()) {
            member.storeDisk()
                    .delete(before.isEmpty() ? Choice.any(names, random) : before.getLast());
        }
    }

    private static long firstRevision(String file) {
        return Long.parseLong(file.split("[-.]", 2)[0]);
    }

    /// Prefers the frames that no snapshot covers. Returns the segment; empty if there is no frame.
    private String damageFrame() throws IOException {
        record Frame(String file, int position, ByteBuffer marker) {}
        var frames = new ArrayList<Frame>();
        for (var name : names(member.disk(), ".*\\.log")) {
            var content = Disaster.contentOf(member.disk(), name);
            for (var at = content.indexOf(FRAME_START);
                    at >= 0;
                    at = content.indexOf(FRAME_START, at + 1)) {
                var marker = content.substring(at - KIND_OFFSET, at).getBytes(ISO_8859_1);
                frames.add(new Frame(name, at - KIND_OFFSET, ByteBuffer.wrap(marker)));
            }
        }
        if (frames.size() > 1) {
            var one = random.nextInt(frames.size() - 1);
            var another = random.nextInt(frames.size() - 1);
            var frame = frames.get(Math.max(one, another));
            firstDamaged = frame.marker.getLong(8);
            endOfDamaged = firstDamaged + frame.marker.getInt(20);
            flip(frame.file, frame.position + random.nextInt(frame.marker.getInt(16)));
            return frame.file;
        }
        return "";
    }

    private void damageSnapshot() throws IOException {
        var bases = names(member.disk(), ".*\\.snapshot");
        if (!bases.isEmpty()) {
            snapshotIndex = 0;
            flip(
                    bases.getLast(),
                    random.nextInt(Disaster.contentOf(member.disk(), bases.getLast()).length()));
        }
    }

    private void flip(String file, int position) throws IOException {
        member.disk().flipBit(file, (long) Byte.SIZE * position + random.nextInt(Byte.SIZE));
    }

    /// The keys whose values are intact here. The log counts only for those that the revision files
    /// never had: otherwise it may be purged at any time.
    Stream<String> copies(Map<String, Long> revisionsOfKeys) {
        if (harm == Harm.OLDER_COPY) {
            return Stream.empty(); // It may not know yet that its values were acknowledged.
        }
        var store = revisionFiles();
        var log = harm == Harm.LOG_RECORD ? "" : Disaster.contentOf(member.disk());
        return revisionsOfKeys.keySet().stream()
                .filter(key -> !revisions.contains(revisionsOfKeys.get(key)))
                .filter(key -> {
                    var value = Disaster.valueOf(key);
                    return (storeBefore.contains(value) ? store : log).contains(value);
                });
    }

    /// Without the unfinished output of a cleaning, which was never durable.
    private String revisionFiles() {
        return Disaster.contentOf(member.storeDisk(), name -> !name.endsWith(".cleaning"));
    }

    private boolean hasEntry(long index) {
        return index > purgedIndex
                && index <= lastIndex
                && (index < firstDamaged || index >= endOfDamaged);
    }

    /// Without its snapshot, a member cannot apply the entries whose values its files lack.
    private boolean hasAll(Set<String> keys) {
        var files = revisionFiles();
        return hasAllFiles
                && (harm != Harm.SNAPSHOT
                        || keys.stream().map(Disaster::valueOf).allMatch(files::contains));
    }

    /// See [Disaster#isCurable].
    static boolean isCurable(List<DamagedDisk> all, Set<String> keys) {
        var quorum = all.stream().filter(each -> each.harm.keepsPromises()).toList();
        if (2 * quorum.size() <= all.size()
                || all.stream().anyMatch(each -> each.harm == Harm.FORCED)) {
            return false;
        }
        var snapshot = quorum.stream().mapToLong(each -> each.snapshotIndex).max().orElseThrow();
        var last = quorum.stream().mapToLong(each -> each.lastIndex).max().orElseThrow();
        var withFiles = quorum.stream().filter(each -> each.hasAll(keys)).toList();
        return LongStream.rangeClosed(snapshot + 1, last)
                        .allMatch(index -> quorum.stream().anyMatch(each -> each.hasEntry(index)))
                && (withFiles.size() > 1
                        || withFiles.stream().anyMatch(each -> each.revisions.isEmpty()));
    }
}
