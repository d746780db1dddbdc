package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.ReadView;

import java.util.List;
import java.util.function.Consumer;

/// A point-in-time view of a live store. Readable on any thread.
record FrozenContent(ReadView view, KeyChangeLog log, List<Lease> leases, AuthState auth)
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
        view.forEachAt(revision, consumer);
    }

    @Override
    public void changes(Consumer<KeyValue> consumer) {
        log.forEach(Math.max(log.compactedRevision(), compactedRevision() + 1), consumer);
    }
}
