package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.ReadView;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A point-in-time view of a live store. Readable on any thread, while a pin that is older than the
/// view is held.
record FrozenContent(ReadView view, RevisionFiles files, List<Lease> leases, AuthState auth)
        implements StoreContent {
    @Override
    public long revision() {
        return view.revision();
    }

    @Override
    public long compactedRevision() {
        return view.compactedRevision();
    }

    @Override
    public void keyValues(Consumer<KeyValue> consumer) {
        keyValuesAt(compactedRevision(), consumer);
    }

    @Override
    public void keyValuesAt(long revision, Consumer<KeyValue> consumer) {
        var keyValues = new ArrayList<KeyValue>();
        view.forEachAt(revision, keyValues::add);
        keyValues.sort(KeyValue.REVISION_ORDER);
        keyValues.forEach(consumer);
    }

    @Override
    public void changes(Consumer<KeyValue> consumer) {
        files.forEachChange(
                compactedRevision(), revision(), change -> consumer.accept(change.keyValue()));
    }
}
