package io.balsa.server.service.backup;

import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.Deque;

/// Reads changes from the revision files, for one object after the other. It needs a pin.
final class ChangeCursor {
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
        return !batch.isEmpty() && batch.getFirst().revision() == next.revision();
    }
}
