package io.balsa.server.service.backup;

import static io.balsa.server.service.backup.BackupReadView.MARKS_MAX;

import io.balsa.server.service.backup.archive.RevisionMark;
import io.balsa.wire.v1.HealthReport.Backups;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The marks of the revisions that the backup does not have yet, in case this member has to upload
/// them as the next leader. Confined to one thread.
///
/// Only the members' memory tells when those revisions were written. A member has no marks for the
/// time in which it was down or cut off, so all members merge theirs. They keep one for each slot
/// of time, and widen the slots during a long outage.
final class RecentMarks {
    /// Half the time between two marks of one member.
    private static final long SLOT_MILLIS_MIN = 125;

    /// By slot. Their revisions never decrease.
    private final NavigableMap<Long, RevisionMark> marks = new TreeMap<>();

    private long slotMillis = SLOT_MILLIS_MIN;
    private long backedUpRevision;

    /// In order.
    List<RevisionMark> all() {
        return List.copyOf(marks.values());
    }

    /// Of two marks that disagree, the later one is that of a member that was lagging.
    void add(RevisionMark mark) {
        var slot = mark.time().toEpochMilli() / slotMillis;
        var earlier = marks.floorEntry(slot);
        if (mark.revision() <= backedUpRevision
                || (earlier != null && earlier.getValue().revision() > mark.revision())) {
            return;
        }
        var later = marks.tailMap(slot, false);
        while (!later.isEmpty() && later.firstEntry().getValue().revision() < mark.revision()) {
            later.pollFirstEntry();
        }
        marks.merge(slot, mark, RecentMarks::merge);
        if (marks.size() >= MARKS_MAX) {
            resize(2 * slotMillis);
        }
    }

    /// The marks of other members have no users and roles.
    private static RevisionMark merge(RevisionMark old, RevisionMark added) {
        var kept = added.revision() > old.revision() ? added : old;
        var auth = added.auth() != null ? added.auth() : old.auth();
        return new RevisionMark(kept.time(), kept.revision(), kept.keyValueHash(), auth);
    }

    private void resize(long millis) {
        var all = all();
        marks.clear();
        slotMillis = millis;
        all.forEach(this::add);
    }

    /// Forgets what the backup has according to a member's report, and adds that member's marks.
    void update(Backups report) {
        if (report.getRevision() > backedUpRevision) {
            backedUpRevision = report.getRevision();
            resize(SLOT_MILLIS_MIN);
        }
        for (var other : report.getMarksList()) {
            var time = Instant.ofEpochMilli(other.getUnixMs());
            add(new RevisionMark(time, other.getRevision(), other.getKeyValueHash(), null));
        }
    }

    /// Adds them to this member's report.
    void addTo(Backups.Builder report) {
        for (var mark : marks.values()) {
            report.addMarksBuilder()
                    .setUnixMs(mark.time().toEpochMilli())
                    .setRevision(mark.revision())
                    .setKeyValueHash(mark.keyValueHash());
        }
    }
}
