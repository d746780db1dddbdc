package io.balsa.raft.node.apply;

import static io.balsa.raft.core.Check.check;

import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachine.UnavailableException;
import io.balsa.raft.core.PersistedState;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/// The state machine and what it has applied: the last entry, the membership at that entry, and a
/// digest of the entries. Confined to the apply lane, except for [#index].
final class AppliedState<R> {
    private final StateMachine<R> machine;
    private final Observer observer;
    private final boolean digestsFirstEntry;
    private final EntriesDigest entries = new EntriesDigest();
    private volatile long index;
    private long term;
    private MembershipEntry membership = new MembershipEntry(EntryId.NONE, Membership.NONE);

    /// @param digestsFirstEntry false if the initial members may know each other by different
    ///   addresses, as hosts do
    AppliedState(StateMachine<R> machine, Observer observer, boolean digestsFirstEntry) {
        this.digestsFirstEntry = digestsFirstEntry;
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

    private void moveTo(EntryId last) {
        term = last.term();
        index = last.index();
        entries.beginAt(last.index() + 1);
    }

    /// The last applied entry. Can be called on any thread.
    long index() {
        return index;
    }

    /// The term of the last applied entry. No entry of an earlier term will be applied.
    long term() {
        return term;
    }

    EntryId last() {
        return new EntryId(term, index);
    }

    Membership membership() {
        return membership.membership();
    }

    PeerMessage.AppliedDigest digest() {
        return new PeerMessage.AppliedDigest(
                entries.firstIndex(), index, entries.value(), machine.stateDigest(), false);
    }

    /// Takes a snapshot if one is due.
    void considerSnapshot(SnapshotBuilder snapshots) {
        snapshots.consider(machine, new SnapshotMetadata(last(), membership));
    }

    /// Applies the next entry. The result of a command goes to `onResult`.
    void apply(Entry entry, BiConsumer<EntryId, R> onResult) {
        var id = entry.id();
        check(id.index() == index + 1, "entries are applied in order, each once");
        switch (entry.kind()) {
            case COMMAND -> {
                observer.onApply(id);
                var result = apply(id, entry.payload());
                add(entry);
                observer.onApplied(entry);
                onResult.accept(id, result);
            }
            case MEMBERSHIP -> {
                membership = new MembershipEntry(id, MembershipFormat.decode(entry.payload()));
                add(entry);
                if (id.index() == 1 && !digestsFirstEntry) {
                    entries.beginAt(2);
                }
            }
            case BLANK -> add(entry);
        }
    }

    private void add(Entry entry) {
        term = entry.id().term();
        entries.add(entry);
        index = entry.id().index();
    }

    private R apply(EntryId id, ByteBuffer command) {
        try {
            return machine.apply(id, command);
        } catch (ContractViolation
                | OutOfMemoryError
                | UncheckedIOException
                | UnavailableException e) {
            throw e; // Not caused by the command.
        } catch (RuntimeException | Error e) {
            throw new IllegalStateException(
                    ("the state machine threw %s while applying entry %d (term"
                                    + " %d). Every member has this entry and will stop at it,"
                                    + " now and on every restart: on all members, change apply"
                                    + " to return an error result for such a command")
                            .formatted(e, id.index(), id.term()),
                    e);
        }
    }

    /// Replaces the state by that of a snapshot.
    void restore(SnapshotMetadata snapshot, InputStream content) throws IOException {
        try {
            machine.restore(content);
        } catch (ContractViolation | OutOfMemoryError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw new IllegalStateException(
                    "the state machine threw %s while restoring the snapshot of %s"
                            .formatted(e, snapshot.last()),
                    e);
        }
        observer.onRestore(snapshot);
        moveTo(snapshot.last());
        membership = snapshot.membership();
    }
}
