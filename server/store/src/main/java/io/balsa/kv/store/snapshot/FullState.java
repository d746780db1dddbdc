package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.raft.node.StateView;

import java.io.IOException;
import java.io.OutputStream;

/// A point-in-time view of a whole store.
///
/// @param stored called once the snapshot is durable
public record FullState(StateHeader header, ReadView view, KeyChangeLog changes, Runnable stored)
        implements StateView {
    @Override
    public void writeTo(OutputStream out) throws IOException {
        var writer = new StateWriter(out);
        writer.header(header);
        writer.list(consumer -> view.forEachAt(view.compactedRevision(), consumer));
        writer.list(consumer -> changes.forEach(header.revisions().changesFrom(), consumer));
        writer.flush();
    }

    @Override
    public void onStored() {
        stored.run();
    }
}
