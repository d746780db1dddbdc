package io.balsa.server.service.backup;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.service.backup.BackupReadView.State;
import io.balsa.server.service.backup.archive.ChangeObject;
import io.balsa.server.service.backup.archive.LeaseChanges;
import io.balsa.server.service.backup.archive.LeaseTtls;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.RevisionMark;
import io.balsa.server.service.backup.archive.Timeline;
import io.balsa.server.service.backup.archive.Timeline.Kind;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/// Uploads the change objects of one term, in order. Its methods block, and one thread at a time
/// calls them.
///
/// It queues nothing: changes are read from the revision files, one object at a time. An object
/// whose upload has failed may appear nevertheless, so the same bytes are sent again before any
/// others.
final class ChangeUploader {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeUploader.class);
    private static final int BATCH_CHANGES = 1_024;

    /// A revision cannot be split. One that is larger than this many objects is left to a
    /// checkpoint, which can.
    private static final int REVISION_OBJECTS_MAX = 2;

    /// About what the numbers of a change take in an object.
    private static final int CHANGE_BYTES = 8;

    private final Timeline timeline;
    private final BackupReadView leader;
    private final KeyChangeLog log;
    private final int objectBytes;

    /// What the backup ends with, once `unsent` is uploaded.
    private long revision;

    private long sequence;
    private long lastMark;
    private long authRevision = -1;
    private @Nullable Unsent unsent;

    /// Those that the objects of this term record.
    private LeaseTtls leases = LeaseTtls.NONE;

    /// Until then, the backup may have more from an earlier term.
    private boolean hasRecordedAllLeases;

    /// Is told of each object that has been uploaded.
    @FunctionalInterface
    interface Listener {
        void onUploaded(ObjectName name, int bytes);
    }

    private record Unsent(ObjectName name, Bytes content) {}

    /// @param revision the last one in the backup, or [ObjectName#GAP]
    ChangeUploader(
            Timeline timeline,
            BackupReadView leader,
            KeyChangeLog log,
            int objectBytes,
            long revision) {
        this.timeline = timeline;
        this.leader = leader;
        this.log = log;
        this.objectBytes = objectBytes;
        this.revision = revision;
    }

    /// Uploads all up to `state`.
    ///
    /// @param needsObject whether an object must end with `state` even if nothing has changed
    /// @return whether one does
    boolean upload(State state, boolean needsObject, Listener listener) throws IOException {
        send(listener);
        var current = LeaseTtls.of(state.content().leases());
        var isUnchanged =
                revision == state.mark().revision()
                        && authRevision == state.content().auth().revision()
                        && hasRecordedAllLeases
                        && current.equals(leases);
        if (isUnchanged && !needsObject) {
            leader.onUploaded(state.marks().lastKey());
            return false;
        }
        do {
            unsent = encodeNext(state, current);
            leader.onUploaded(lastMark);
            send(listener);
        } while (lastMark < state.marks().lastKey());
        return true;
    }

    private void send(Listener listener) throws IOException {
        var object = unsent;
        if (object != null) {
            timeline.store().put(timeline.path(Kind.CHANGES, object.name), object.content.array());
            unsent = null;
            listener.onUploaded(object.name, object.content.size());
        }
    }

    private Unsent encodeNext(State state, LeaseTtls current) throws IOException {
        var last = state.mark().revision();
        var encoder = new ChangeObject.Encoder();
        var after = revision;
        var end = after == ObjectName.GAP ? ObjectName.GAP : addChanges(encoder, last);
        var marks = state.marks().tailMap(lastMark, false);
        if (end == ObjectName.GAP) {
            encoder = new ChangeObject.Encoder();
            after = ObjectName.GAP;
            end = last;
            marks = marks.tailMap(marks.lastKey(), true);
        }
        var name = new ObjectName(leader.term(), ++sequence, after, end, timeOf(end, marks));
        // The keys of an object that ends before `state` may also need leases that have ended by
        // then.
        var recorded = end == last ? current : leases.max(current);
        var leaseChanges =
                LeaseChanges.between(hasRecordedAllLeases || end != last ? leases : null, recorded);
        leases = recorded;
        hasRecordedAllLeases |= end == last;
        revision = end;
        return new Unsent(name, Bytes.owning(encoder.finish(name, take(marks), leaseChanges)));
    }

    /// Adds whole revisions until the object is full. Returns the last, or [ObjectName#GAP] if the
    /// next one cannot be added.
    private long addChanges(ChangeObject.Encoder encoder, long last) {
        var end = revision;
        var endSize = encoder.size();
        try {
            while (end < last && (end == revision || encoder.size() < objectBytes)) {
                var batch = log.onDisk(end + 1, last, BATCH_CHANGES);
                if (batch.isEmpty()) {
                    return skip(end, "it has been compacted");
                }
                for (var changes : batch) {
                    if (changes.revision() != end + 1) {
                        return skip(end, "it has been compacted");
                    }
                    if (bytes(changes) > (long) REVISION_OBJECTS_MAX * objectBytes) {
                        return skip(end, "it is too large");
                    }
                    changes.list().forEach(change -> encoder.add(change.keyValue()));
                    end = changes.revision();
                    endSize = encoder.size();
                    if (encoder.size() >= objectBytes) {
                        break;
                    }
                }
            }
            return end;
        } catch (ValueUnavailableException unavailable) {
            encoder.truncate(endSize);
            return skip(end, String.valueOf(unavailable.getMessage()));
        }
    }

    private static long bytes(RevisionChanges changes) {
        return changes.list().stream()
                .mapToLong(change -> CHANGE_BYTES + change.keyValue().bytes())
                .sum();
    }

    /// What precedes the revision is uploaded first.
    private long skip(long end, String reason) {
        if (end > revision) {
            return end;
        }
        LOG.info(
                "the backup continues with a checkpoint instead of revision {}: {}",
                end + 1,
                reason);
        return ObjectName.GAP;
    }

    /// That of the last mark of this revision or, without one, of the next mark.
    private static Instant timeOf(long end, NavigableMap<Long, RevisionMark> marks) {
        var later = marks.values().stream().filter(mark -> mark.revision() >= end).toList();
        var same = later.stream().filter(mark -> mark.revision() == end).toList();
        return (same.isEmpty() ? later.getFirst() : same.getLast()).time();
    }

    /// The marks up to `revision`, with users and roles only where they have changed.
    private List<RevisionMark> take(NavigableMap<Long, RevisionMark> marks) {
        var taken = new ArrayList<RevisionMark>();
        marks.forEach((number, mark) -> {
            if (mark.revision() <= revision) {
                var auth = mark.auth();
                var next = auth == null ? authRevision : auth.revision();
                taken.add(next == authRevision ? mark.withoutAuth() : mark);
                authRevision = next;
                lastMark = number;
            }
        });
        return taken;
    }
}
