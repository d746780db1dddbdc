package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.mvcc.DeltaTracker;
import io.balsa.raft.node.StateView;

import java.io.IOException;
import java.io.OutputStream;

/// What changed in a store since its newest snapshot.
///
/// @param stored called when this is on disk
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
