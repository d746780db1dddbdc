package io.balsa.kv.store.files;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Collects the changes of consecutive revisions from the files, for a watch that is behind.
final class ChangeBatch {
    /// Beyond this, the revision is completed with key-values that only refer to their values.
    private static final long LOADED_BYTES_MAX = 1 << 20;

    private final ValueSource values;
    private final long lastRevision;
    private final int changesMax;
    private final List<RevisionChanges> revisions = new ArrayList<>();
    private int changes;
    private long bytes;

    ChangeBatch(ValueSource values, long lastRevision, int changesMax) {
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
                if (records.revision() > lastRevision) {
                    return;
                }
                if (records.revision() < first) {
                    continue;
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
            change.keyValue().cache(record.value());
        }
        changes++;
        bytes += change.keyValue().bytes();
        return change;
    }
}
