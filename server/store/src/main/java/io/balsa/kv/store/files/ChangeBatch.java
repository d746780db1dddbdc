package io.balsa.kv.store.files;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueSource;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the changes of consecutive revisions from the files, for a watch that is behind.
final class ChangeBatch {
    /// Beyond this, the revision is completed with key-values that only refer to their values.
    private static final long LOADED_BYTES_MAX = 1 << 20;

    /// A revision with more changes, usually a deletion, is read once for all readers.
    private static final int SHARED_CHANGES_MIN = 10_000;

    private final ValueSource values;
    private final @Nullable LargeRevisions shared;
    private final long lastRevision;
    private final int changesMax;
    private final List<RevisionChanges> revisions = new ArrayList<>();
    private int changes;
    private long bytes;

    /// @param shared null to read a revision of any size
    ChangeBatch(
            ValueSource values,
            @Nullable LargeRevisions shared,
            long lastRevision,
            int changesMax) {
        this.shared = shared;
        this.values = values;
        this.lastRevision = lastRevision;
        this.changesMax = changesMax;
    }

    List<RevisionChanges> revisions() {
        return revisions;
    }

    /// Adds whole revisions from `first` on, until the batch is full or the file ends.
    void addFrom(RevisionFile file, long first) throws IOException {
        var table = file.table();
        var list = new ArrayList<KeyChange>();
        for (var block = table.find(first, -1); block < table.blocks(); block++) {
            for (var records = file.verifiedBlock(table, block); records.next(); ) {
                if (records.revision() > Math.min(lastRevision, file.name().last())) {
                    return;
                }
                if (records.isGap() && ValueAddress.startOf(first).isBefore(records.after())) {
                    throw new IOException("it is lost");
                }
                if (records.revision() < first) {
                    continue;
                }
                if (shared != null && list.size() == SHARED_CHANGES_MIN) {
                    revisions.add(shared.read(file, records.revision()));
                    return;
                }
                list.add(change(records));
                if (records.isLast()) {
                    revisions.add(new RevisionChanges(records.revision(), List.copyOf(list)));
                    list.clear();
                    if (changes >= changesMax || bytes >= LOADED_BYTES_MAX) {
                        return;
                    }
                }
            }
        }
    }

    private KeyChange change(ChangeReader record) throws IOException {
        var change = record.change(values);
        if (record.isPut() && bytes < LOADED_BYTES_MAX) {
            change = new KeyChange(change.keyValue().holding(record.value()), change.previous());
        }
        changes++;
        bytes += change.keyValue().bytes();
        return change;
    }

    /// The large revisions that some reader still holds. Each takes about as much memory as its
    /// keys took in the index, so watches must not have a copy each. Thread-safe.
    static final class LargeRevisions {
        private final ValueSource values;
        private final Map<Long, WeakReference<RevisionChanges>> held = new HashMap<>();

        LargeRevisions(ValueSource values) {
            this.values = values;
        }

        synchronized RevisionChanges read(RevisionFile file, long revision) throws IOException {
            held.values().removeIf(reference -> reference.refersTo(null));
            var reference = held.get(revision);
            var changes = reference == null ? null : reference.get();
            if (changes == null) {
                var batch = new ChangeBatch(values, null, revision, 1);
                batch.addFrom(file, revision);
                changes = batch.revisions.getFirst();
                held.put(revision, new WeakReference<>(changes));
            }
            return changes;
        }
    }
}
