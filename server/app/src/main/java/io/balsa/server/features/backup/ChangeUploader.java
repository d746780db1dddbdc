package io.balsa.server.features.backup;

import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.features.backup.BackupLog.View;
import io.balsa.server.features.backup.archive.Archive.Decoded;
import io.balsa.server.features.backup.archive.LeaseTtls;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.Timeline.Sealed;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Uploads the change objects of one term, in order. Its methods block, and one thread at a time
/// calls them.
///
/// It queues nothing: changes are read from the revision files, one object at a time. An object
/// whose upload has failed may appear nevertheless, so the same bytes are sent again before any
/// others.
final class ChangeUploader {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeUploader.class);

    /// A member with a larger heap may have written the object that a replacement stands for.
    private static final int REPLACEMENT_OBJECTS_MAX = 8;

    private final ContinuousBackup backup;
    private final BackupLog log;
    private final Timeline timeline;
    private @Nullable Sealed unsent;
    private long lastGap;

    /// What the objects so far record of the leases and users.
    private LeaseTtls leases = LeaseTtls.NONE;

    private long authRevision;

    /// Until then, the backup may have other leases and users.
    private boolean hasRecordedAll;

    /// Is told of each object that has been uploaded.
    @FunctionalInterface
    interface Listener {
        /// The object was intact at this Unix time, or later.
        void onUploaded(Sealed object, long millis);
    }

    ChangeUploader(ContinuousBackup backup, BackupLog log, Timeline timeline) {
        this.backup = backup;
        this.log = log;
        this.timeline = timeline;
    }

    /// Makes the next upload end with a new object that has all leases and users.
    void recordAll() {
        hasRecordedAll = false;
    }

    /// Whether the latest object is still to be uploaded.
    boolean isSending() {
        return unsent != null;
    }

    /// The number of the latest object that follows a gap, even if it is not sent yet; 0 for none.
    long lastGap() {
        return lastGap;
    }

    /// Uploads all up to `view`.
    void upload(View view, Listener listener) throws IOException {
        send(listener);
        var current = LeaseTtls.of(view.content().leases());
        var cursor = new ChangeCursor(backup.replica.changes(), log.latest().end(), view.end());
        while (!log.latest().end().equals(view.end())
                || !hasRecordedAll
                || authRevision != view.content().auth().revision()
                || !current.isSameAs(leases)) {
            var object = encode(cursor, view, current);
            unsent = object;
            lastGap = object.name().isGap() ? object.name().number() : lastGap;
            log.update(state ->
                    (object.name().isGap() ? state.clearOldest() : state)
                            .setLatest(object.name().toString()));
            send(listener);
        }
    }

    private void send(Listener listener) throws IOException {
        var object = unsent;
        if (object != null) {
            log.flush();
            var millis = backup.millis();
            timeline.put(object);
            unsent = null;
            listener.onUploaded(object, millis);
        }
    }

    private Sealed encode(ChangeCursor cursor, View view, LeaseTtls current) throws IOException {
        var previous = log.latest();
        var records =
                previous.equals(ObjectName.ROOT)
                        ? new ChangeRecords()
                        : cursor.read(backup.objectBytes);
        var isGap = cursor.position().equals(previous.end()) && !previous.end().equals(view.end());
        if (isGap && previous.number() > 0) {
            LOG.info(
                    "the backup continues with a checkpoint, because revision {} is"
                            + " compacted or unreadable",
                    previous.revision() + 1);
        }
        var end = isGap ? view.end() : cursor.position();
        var isLast = end.equals(view.end());
        var contents = isGap ? Contents.newBuilder() : withMarks(records, previous.end(), end);
        // The keys of an object that ends before `view` may also need leases that have ended by
        // then.
        var recorded = isLast ? current : leases.max(current);
        var isComplete = isLast && !hasRecordedAll;
        recorded.addChanges(isComplete ? LeaseTtls.NONE : leases, contents)
                .setHasAllLeases(isComplete);
        var auth = view.content().auth();
        if (isLast) {
            contents.setSummary(view.summary());
            if (isComplete || auth.revision() != authRevision) {
                contents.setAuth(Decoded.encode(auth));
            }
        }
        var millis = isLast ? view.millis() : timeOf(end);
        var start = isGap ? ObjectName.GAP : previous.end();
        var object =
                backup.seal(
                        timeline,
                        Kind.CHANGES,
                        contents,
                        hash ->
                                new ObjectName(
                                        previous.number() + 1,
                                        Timeline.chain(previous.id(), hash),
                                        previous.id(),
                                        start,
                                        end,
                                        millis,
                                        0));
        leases = recorded;
        authRevision = isLast ? auth.revision() : authRevision;
        hasRecordedAll |= isLast;
        return object;
    }

    private Contents.Builder withMarks(
            ChangeRecords records, ValueAddress start, ValueAddress end) {
        var contents = Decoded.with(records);
        var times = backup.time.times();
        for (var mark :
                start.equals(end)
                        ? List.<RevisionTimes.Mark>of()
                        : times.covering(start.revision(), lastRevision(end))) {
            contents.addMarksBuilder()
                    .setRevision(mark.revision())
                    .setAfterUnixMs(mark.afterMillis())
                    .setUntilUnixMs(mark.untilMillis());
        }
        return contents;
    }

    private long timeOf(ValueAddress end) {
        var mark = backup.time.times().of(lastRevision(end));
        return mark == null ? backup.millis() : mark.untilMillis();
    }

    private static long lastRevision(ValueAddress end) {
        return end.subRevision() == 0 ? end.revision() - 1 : end.revision();
    }

    /// Uploads the objects after `from` again, up to `to`, with the leases and users of now.
    /// Returns false if the store no longer has their changes.
    boolean replace(ObjectName from, ObjectName to, Listener listener) throws IOException {
        recordAll();
        var view = log.read();
        var isGap = from.end().equals(ObjectName.GAP);
        var cursor =
                new ChangeCursor(backup.replica.changes(), isGap ? to.end() : from.end(), to.end());
        for (var previous = from; previous.number() < to.number(); ) {
            var isLast = previous.number() + 1 == to.number();
            var start = cursor.position();
            var records = cursor.read((isLast ? REPLACEMENT_OBJECTS_MAX : 1L) * backup.objectBytes);
            var end = cursor.position();
            if (!end.equals(to.end()) && (isLast || end.equals(start))) {
                return false;
            }
            var contents =
                    withMarks(records, start, end).setAuth(Decoded.encode(view.content().auth()));
            LeaseTtls.NONE
                    .max(LeaseTtls.of(view.content().leases()))
                    .addChanges(LeaseTtls.NONE, contents);
            // A repeated attempt must choose the same ids, or it would look like a second writer.
            var id =
                    isLast
                            ? to.id()
                            : Timeline.chain(
                                    previous.id(),
                                    StateHash.mix(end.revision(), end.subRevision()));
            var name =
                    previous.next(
                            id,
                            end,
                            isLast && to.millis() > 0
                                    ? to.millis()
                                    : Math.max(previous.millis(), timeOf(end)));
            var object = backup.seal(timeline, Kind.CHANGES, contents, _ -> name);
            var millis = backup.millis();
            timeline.put(object);
            listener.onUploaded(object, millis);
            previous = name;
        }
        return true;
    }

    /// Reads changes from the revision files, for one object after the other. It needs a pin.
    static final class ChangeCursor {
        private static final Logger LOG = LoggerFactory.getLogger(ChangeCursor.class);
        private static final int BATCH_CHANGES = 1_024;

        private final KeyChangeLog log;
        private final ValueAddress end;
        private final Deque<RevisionChanges> batch = new ArrayDeque<>();
        private ValueAddress next;

        ChangeCursor(KeyChangeLog log, ValueAddress start, ValueAddress end) {
            this.log = log;
            this.next = start;
            this.end = end;
        }

        /// The address of the next change.
        ValueAddress position() {
            return next;
        }

        /// Reads changes until they have `bytes`, the end is reached, or the next one is gone.
        ChangeRecords read(long bytes) {
            var records = new ChangeRecords();
            try {
                while (next.isBefore(end) && records.size() < bytes && hasNext()) {
                    var changes = batch.getFirst().list();
                    if (next.subRevision() < changes.size()) {
                        records.add(changes.get(next.subRevision()).keyValue());
                        next = next.next();
                    }
                    if (next.subRevision() >= changes.size()) {
                        batch.removeFirst();
                        next = ValueAddress.startOf(next.revision() + 1);
                    }
                }
            } catch (ValueUnavailableException gone) {
                LOG.debug("cannot read revision {}", next.revision(), gone);
            }
            return records;
        }

        private boolean hasNext() {
            if (batch.isEmpty()) {
                var last = end.subRevision() == 0 ? end.revision() - 1 : end.revision();
                batch.addAll(log.onDisk(next.revision(), last, BATCH_CHANGES));
            }
            // What is missing, but not compacted, is the gap after a migration.
            if (!batch.isEmpty()
                    && next.revision() < batch.getFirst().revision()
                    && next.revision() > log.compactedRevision()) {
                next = ValueAddress.startOf(batch.getFirst().revision());
            }
            return !batch.isEmpty() && batch.getFirst().revision() == next.revision();
        }
    }
}
