package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.mvcc.DeltaTracker;
import io.balsa.raft.node.StateView;

import java.io.IOException;
import java.io.OutputStream;

/// The changes to a store since its latest snapshot.
///
/// @param stored called once the delta is durable
public record StateDelta(StateHeader header, DeltaTracker.Frozen changes, Runnable stored)
        implements StateView {
    @Override
    public void writeTo(OutputStream out) throws IOException {
        var writer = new StateWriter(out);
        writer.delta(changes.before());
        writer.header(header);
        writer.list(changes::forEach);
        writer.flush();
    }

    @Override
    public void onStored() {
        stored.run();
    }
}
