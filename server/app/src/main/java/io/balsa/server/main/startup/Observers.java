package io.balsa.server.main.startup;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.observer.Observer.SnapshotMerge;
import io.balsa.raft.node.observer.Observer.SnapshotSave;
import io.balsa.raft.node.observer.Observer.TransferStep;
import io.balsa.raft.spi.Entry;

import java.util.Arrays;
import java.util.List;

/// Passes what a Raft node does to several observers. Thread-safe.
final class Observers implements Observer {
    /// An array, because every event of the node iterates over it.
    private volatile Observer[] all = {};

    synchronized void add(Observer observer) {
        var more = Arrays.copyOf(all, all.length + 1);
        more[all.length] = observer;
        all = more;
    }

    @Override
    public void onEvent(Event event) {
        for (var each : all) {
            each.onEvent(event);
        }
    }

    @Override
    public void onEffects(List<Effect> effects) {
        for (var each : all) {
            each.onEffects(effects);
        }
    }

    @Override
    public void onWritten(List<Entry> entries, long nanos) {
        for (var each : all) {
            each.onWritten(entries, nanos);
        }
    }

    @Override
    public void onApply(EntryId id) {
        for (var each : all) {
            each.onApply(id);
        }
    }

    @Override
    public void onApplied(Entry command) {
        for (var each : all) {
            each.onApplied(command);
        }
    }

    @Override
    public void onSaved(SnapshotSave save) {
        for (var each : all) {
            each.onSaved(save);
        }
    }

    @Override
    public void onTransfer(MemberId peer, TransferStep step) {
        for (var each : all) {
            each.onTransfer(peer, step);
        }
    }

    @Override
    public void onMerge(SnapshotMerge merge) {
        for (var each : all) {
            each.onMerge(merge);
        }
    }

    @Override
    public void onRestore(SnapshotMetadata snapshot) {
        for (var each : all) {
            each.onRestore(snapshot);
        }
    }
}
