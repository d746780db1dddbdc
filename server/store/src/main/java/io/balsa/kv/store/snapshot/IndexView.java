package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.raft.StateView;

import java.io.IOException;
import java.io.OutputStream;

/// A point-in-time view of a store, for a snapshot. It writes the index and the header; the values
/// stay in the revision files, which it makes durable first.
///
/// @param since the revision of the snapshot that a delta continues; 0 for a full snapshot
public record IndexView(StateHeader header, ReadView view, long since, Upkeep upkeep)
        implements StateView {
    @Override
    public void writeTo(OutputStream out) throws IOException {
        upkeep.sync();
        var writer = new StateWriter(out);
        if (since > 0) {
            writer.delta(since);
        }
        writer.header(header);
        writer.versions(consumer -> view.forEachChangedSince(since, consumer));
    }

    @Override
    public void onStored() {
        upkeep.onCheckpoint(
                header.revisions().checkpoint(), header.lost(), view::forEachAtCompaction);
    }
}
