package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.ReadView;

import java.util.List;
import java.util.function.Consumer;

/// The content of a store that goes on. Any thread can read it.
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
    public void pairs(Consumer<KeyValue> taker) {
        keyValuesAt(compactedRevision(), taker);
    }

    @Override
    public void keyValuesAt(long revision, Consumer<KeyValue> taker) {
        view.forEachAt(revision, taker);
    }

    @Override
    public void changes(Consumer<KeyValue> taker) {
        log.forEach(Math.max(log.compactedRevision(), compactedRevision() + 1), taker);
    }
}
