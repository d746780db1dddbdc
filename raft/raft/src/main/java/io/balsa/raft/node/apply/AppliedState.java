package io.balsa.raft.node.apply;

import static io.balsa.base.check.Check.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.StateDigest;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// The state machine and what it has applied: the last entry, the membership at that entry, and a
/// digest of the entries. Confined to the apply lane, except for [#index].
final class AppliedState<R> {
    private final StateMachineAdapter<R> machine;
    private final VersionGate gate;
    private final Observer observer;

    private final EntriesDigest entries = new EntriesDigest();
    private final AtomicLong index = new AtomicLong();
    private long term;

    /// The state machine has the commands up to here already, so they are skipped.
    private EntryId ahead = EntryId.NONE;

    /// The results of a batch that [#apply] has yet to pass; null if there are none.
    private @Nullable Iterator<R> batch;

    private MembershipEntry membership = new MembershipEntry(EntryId.NONE, Membership.NONE);

    AppliedState(StateMachineAdapter<R> machine, VersionGate gate, Observer observer) {
        this.gate = gate;
        this.machine = machine;
        this.observer = observer;
    }

    /// Resumes at the last entry that a durable state machine has applied. The membership at that
    /// entry is in the log or, if it was purged, in the snapshot.
    ///
    /// @return the latest snapshot if it is ahead and must be restored first; otherwise null
    @Nullable SnapshotMetadata resume(PersistedState found) {
        var last = found.applied();
        var snapshot = found.snapshot();
        if (snapshot != null && last.index() < snapshot.last().index()) {
            return snapshot;
        }
        moveTo(last);
        if (snapshot != null) {
            membership = snapshot.membership();
        }
        found.log().memberships().stream()
                .filter(entry -> entry.index() <= last.index())
                .forEach(entry -> membership = entry);
        return null;
    }

    void skipThrough(EntryId applied) {
        ahead = applied;
    }

    private void moveTo(EntryId last) {
        term = last.term();
        index.set(last.index());
        entries.beginAt(last.index() + 1);
    }

    /// The last applied entry. Can be called on any thread.
    long index() {
        return index.get();
    }

    /// The term of the last applied entry. No entry of an earlier term will be applied.
    long term() {
        return term;
    }

    EntryId last() {
        return new EntryId(term, index());
    }

    Membership membership() {
        return membership.membership();
    }

    PeerMessage.AppliedDigest digest() {
        var state = index() < ahead.index() ? StateDigest.NONE : machine.stateDigest();
        return new PeerMessage.AppliedDigest(
                entries.firstIndex(), index(), entries.value(), state, false);
    }

    /// Takes a snapshot if one is due.
    void considerSnapshot(SnapshotBuilder snapshots) {
        snapshots.consider(machine, new SnapshotMetadata(last(), membership, gate.charter()));
    }

    /// Passes the commands from `first` on to a state machine that takes batches. A batch ends
    /// where a digest is due.
    void beginBatch(List<Entry> run, int first) {
        var end = first + 1;
        while (end < run.size()
                && batches(run.get(end))
                && !EntriesDigest.isEnd(run.get(end - 1).id().index())) {
            end++;
        }
        batch = machine.applyAll(run.subList(first, end)).iterator();
    }

    /// Whether this entry can be in a batch.
    boolean batches(Entry entry) {
        return isNewCommand(entry) && machine.batches(entry);
    }

    private boolean isNewCommand(Entry entry) {
        return entry.kind() == Entry.Kind.COMMAND && entry.id().index() > ahead.index();
    }

    /// Whether the state machine is ahead of [#index].
    boolean isInBatch() {
        return batch != null;
    }

    /// Applies the next entry, and returns the result of a command.
    @Nullable R apply(Entry entry) {
        var id = entry.id();
        check(id.index() == index() + 1, "entries are applied in order, each once");
        if (id.index() < ahead.index()
                ? id.term() > ahead.term()
                : id.index() == ahead.index() && !id.equals(ahead)) {
            throw new IllegalStateException(
                    ("the state machine has applied entry %s, but the group has committed %s:"
                                    + " its data is from another history")
                            .formatted(ahead, id));
        }
        if (isNewCommand(entry)) {
            return applyCommand(entry);
        }
        if (entry.kind() == Entry.Kind.MEMBERSHIP) {
            membership = new MembershipEntry(id, MembershipFormat.decode(entry.payload()));
        } else if (entry.kind() == Entry.Kind.BLANK) {
            gate.onTermStart(entry);
        }
        add(id.index() == 1 ? withoutAddresses(entry) : entry);
        return null;
    }

    private R applyCommand(Entry entry) {
        observer.onApply(entry.id());
        try {
            var result =
                    batch == null ? machine.apply(entry.id(), entry.payload()) : takeResult(batch);
            add(entry);
            observer.onApplied(entry);
            return result;
        } catch (StateMachineAdapter.Refusal refusal) {
            add(entry);
            throw refusal;
        }
    }

    private R takeResult(Iterator<R> results) {
        var result = results.next();
        if (!results.hasNext()) {
            batch = null;
        }
        return result;
    }

    /// Each initial member writes the first entry itself, and may know the others by other
    /// addresses.
    private Entry withoutAddresses(Entry first) {
        return new Entry(first.id(), first.kind(), UTF_8.encode(membership().toString()));
    }

    /// Goes to the state that a state machine on disk has without a snapshot. The membership may
    /// then be ahead, until the log is applied again.
    void reopen() {
        var last = machine.reopen();
        if (!last.equals(ahead) || index() >= ahead.index()) {
            ahead = EntryId.NONE;
            moveTo(last);
        }
    }

    private void add(Entry entry) {
        term = entry.id().term();
        entries.add(entry);
        index.setRelease(entry.id().index()); // The lane has a fence after each work item.
    }

    /// Replaces the state by that of a snapshot.
    void restore(SnapshotMetadata snapshot, InputStream content) throws IOException {
        gate.adopt(snapshot.charter());
        machine.restore(content);
        ahead = EntryId.NONE;
        observer.onRestore(snapshot);
        moveTo(snapshot.last());
        membership = snapshot.membership();
    }
}
