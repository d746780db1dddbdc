package io.balsa.kv.store.files;

import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.RevisionChanges.PagedChanges;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.ValueUnavailableException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Collects the changes of consecutive revisions from the files, for a watch that is behind.
final class ChangeBatch {
    /// Beyond this, the revision is completed with key-values that only refer to their values.
    private static final long LOADED_BYTES_MAX = 1 << 20;

    private final ValueSource values;
    private final int revisionChangesMax;
    private final long lastRevision;
    private final int changesMax;
    private final List<RevisionChanges> revisions = new ArrayList<>();
    private int changes;
    private long bytes;

    /// @param revisionChangesMax a revision with more changes is large
    ChangeBatch(ValueSource values, int revisionChangesMax, long lastRevision, int changesMax) {
        this.revisionChangesMax = revisionChangesMax;
        this.values = values;
        this.lastRevision = lastRevision;
        this.changesMax = changesMax;
    }

    List<RevisionChanges> revisions() {
        return revisions;
    }

    /// Adds whole revisions from `first` on, until the batch is full or the file ends. A large
    /// revision is a batch of its own.
    void addFrom(RevisionFile file, long first) throws IOException {
        var table = file.table();
        var list = new ArrayList<KeyChange>();
        var keyBytes = 0L;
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
                list.add(change(records));
                keyBytes += list.getLast().key().size();
                if (list.size() > revisionChangesMax || keyBytes > RevisionChanges.KEY_BYTES_MAX) {
                    if (revisions.isEmpty()) {
                        revisions.add(large(file, table, records.revision()));
                    }
                    return;
                }
                if (records.isLast()) {
                    revisions.add(new RevisionChanges(records.revision(), List.copyOf(list)));
                    list.clear();
                    keyBytes = 0;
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

    /// Reads a revision once to count its changes. Each of its blocks becomes a page.
    private RevisionChanges large(RevisionFile file, BlockTable table, long revision)
            throws IOException {
        var last = table.find(revision, Integer.MAX_VALUE);
        var starts = IntStream.builder().add(0);
        var size = 0;
        var pages = 0;
        for (var block = table.find(revision, -1); block <= last; block++) {
            size += changesIn(file.verifiedBlock(table, block), revision, values).size();
            if (size > 0) { // The first block may end before the revision.
                starts.add(size);
                pages++;
            }
        }
        var first = last - pages + 1;
        var source = values;
        IntFunction<List<KeyChange>> read =
                page -> {
                    try {
                        return changesIn(file.verifiedBlock(table, first + page), revision, source);
                    } catch (IOException failure) {
                        throw new ValueUnavailableException(revision, failure);
                    }
                };
        return new RevisionChanges(revision, new PagedChanges(starts.build().toArray(), read));
    }

    private static List<KeyChange> changesIn(
            ChangeReader records, long revision, ValueSource values) throws IOException {
        var changes = new ArrayList<KeyChange>();
        while (records.next()) {
            if (records.revision() == revision && !records.isGap()) {
                changes.add(records.change(values));
            }
        }
        return changes;
    }
}
