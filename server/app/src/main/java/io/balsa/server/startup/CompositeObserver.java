package io.balsa.server.startup;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.SnapshotMerge;
import io.balsa.raft.node.metrics.SnapshotSave;
import io.balsa.raft.node.metrics.TransferStep;
import io.balsa.raft.spi.Entry;

import java.util.List;

/// Combines two observers.
public record CompositeObserver(Observer one, Observer other) implements Observer {
    @Override
    public void onEvent(Event event) {
        one.onEvent(event);
        other.onEvent(event);
    }

    @Override
    public void onEffects(List<Effect> effects) {
        one.onEffects(effects);
        other.onEffects(effects);
    }

    @Override
    public void onWritten(List<Entry> entries, long nanos) {
        one.onWritten(entries, nanos);
        other.onWritten(entries, nanos);
    }

    @Override
    public void onApply(EntryId id) {
        one.onApply(id);
        other.onApply(id);
    }

    @Override
    public void onApplied(Entry command) {
        one.onApplied(command);
        other.onApplied(command);
    }

    @Override
    public void onSaved(SnapshotSave save) {
        one.onSaved(save);
        other.onSaved(save);
    }

    @Override
    public void onTransfer(MemberId peer, TransferStep step) {
        one.onTransfer(peer, step);
        other.onTransfer(peer, step);
    }

    @Override
    public void onMerge(SnapshotMerge merge) {
        one.onMerge(merge);
        other.onMerge(merge);
    }

    @Override
    public void onRestore(SnapshotMetadata snapshot) {
        one.onRestore(snapshot);
        other.onRestore(snapshot);
    }
}
