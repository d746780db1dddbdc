package io.balsa.raft.node.observer;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotSave;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/// Passes what a member does to the application's observers, without the core's vocabulary.
public final class ObserverList implements Observer {
    private static final long NEVER = Long.MIN_VALUE;

    private final MemberId self;
    private final LongSupplier clock;

    /// An array, because every event iterates over it.
    private volatile MemberObserver[] all = {};

    /// Confined to the event loop.
    private long campaignBegan = NEVER;

    public ObserverList(MemberId self, LongSupplier clock) {
        this.self = self;
        this.clock = clock;
    }

    /// Thread-safe.
    public synchronized void add(MemberObserver observer) {
        var more = Arrays.copyOf(all, all.length + 1);
        more[all.length] = observer;
        all = more;
    }

    @Override
    public void onEvent(Event event) {
        if (!(event instanceof Event.Received(var from, var message))) {
            return;
        }
        if (message instanceof Message.Appended appended) {
            var nanos = clock.getAsLong() - appended.stamp();
            for (var each : all) {
                each.onAcknowledged(from, nanos);
            }
        } else if (message instanceof Message.Conflict) {
            for (var each : all) {
                each.onConflict(from);
            }
        } else if (message instanceof Message.AppendEntries
                || message instanceof Message.Heartbeat) {
            campaignBegan = NEVER;
        }
    }

    @Override
    public void onEffects(List<Effect> effects) {
        for (var effect : effects) {
            if (effect instanceof Effect.Commit(var index)) {
                for (var each : all) {
                    each.onCommitted(index);
                }
            } else if (effect instanceof Effect.Blank) {
                onElected();
            } else if (effect instanceof Effect.Restore(var snapshot)) {
                for (var each : all) {
                    each.onInstalling(snapshot.last());
                }
            } else if (campaignBegan == NEVER && isCampaign(effect)) {
                campaignBegan = clock.getAsLong();
            }
        }
    }

    /// Whether the member requests pre-votes, or votes for itself, which suffices in a group of
    /// one.
    private boolean isCampaign(Effect effect) {
        return switch (effect) {
            case Effect.Send send -> send.message() instanceof Message.RequestPreVote;
            case Effect.Persist persist -> {
                var ballot = persist.ballot();
                yield ballot != null && self.equals(ballot.votedFor());
            }
            default -> false;
        };
    }

    private void onElected() {
        var nanos = campaignBegan == NEVER ? 0 : clock.getAsLong() - campaignBegan;
        campaignBegan = NEVER;
        for (var each : all) {
            each.onElected(nanos);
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
}
