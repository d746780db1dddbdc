package io.balsa.simulator.cluster;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// What the cluster has really done: every command, from the instant at which the first member
/// applied it. Properties compare what clients were told with this.
///
/// It applies the commands to a store of its own, and never forgets a revision.
public final class Ledger {
    private final World world;
    private final NavigableMap<Long, List<KeyChange>> revisions = new TreeMap<>();
    private final List<Consumer<Commit>> listeners = new ArrayList<>();
    private final List<ReplicaListener> replicaListeners = new ArrayList<>();
    private KvStore store =
            new KvStore(
                    new MemoryDisk(),
                    StoreOptions.DEFAULT.supporting(SimulatedServer.NEXT_VERSION));
    private long lastIndex;

    /// An applied command.
    ///
    /// @param authBefore the users and roles that it was authorized against
    /// @param changes of keys, in order. A command that expires several leases has a revision for
    ///   each
    public record Commit(
            EntryId id,
            Principal principal,
            Command command,
            KvResult result,
            AuthState authBefore,
            List<KeyChange> changes) {}

    /// Sees each member apply each command.
    @FunctionalInterface
    public interface ReplicaListener {
        /// Called after a member has applied a command.
        ///
        /// @param replica the member's store, right after the command. Do not change it
        void onApplied(SimulatedServer member, KvStore replica, EntryId id);
    }

    Ledger(World world) {
        this.world = world;
    }

    /// Replaces its store before the first command.
    void use(KvStore empty) {
        store = empty;
    }

    /// Calls `listener` for every future command, after the ledger has applied it.
    public void listen(Consumer<Commit> listener) {
        listeners.add(listener);
    }

    /// Calls `listener` whenever a member applies a command, after the ledger has applied it.
    public void listenToReplicas(ReplicaListener listener) {
        replicaListeners.add(listener);
    }

    /// Records what one member applies.
    MemberObserver recorder(SimulatedServer member, KvStore replica) {
        return new MemberObserver() {
            @Override
            public void onApplied(Entry command) {
                if (command.id().index() > lastIndex) {
                    lastIndex = command.id().index();
                    try {
                        record(command);
                    } catch (MalformedCommandException
                            | CompactedRevisionException
                            | RuntimeException failure) {
                        world.fail(failure);
                    }
                }
                replicaListeners.forEach(each -> each.onApplied(member, replica, command.id()));
            }
        };
    }

    private void record(Entry entry) throws MalformedCommandException, CompactedRevisionException {
        var before = store.revision();
        var auth = store.auth();
        var result = store.apply(entry.id(), entry.payload()).result();
        var changes = new ArrayList<KeyChange>();
        var first = Math.max(before, store.compactedRevision()) + 1; // A bump skips revisions.
        for (var next = first; next <= store.revision(); next = revisions.lastKey() + 1) {
            var found = store.changes().since(next, 1).getFirst(); // Or the one after a gap.
            revisions.put(found.revision(), List.copyOf(found.list()));
            changes.addAll(found.list());
        }
        var command = CommandReader.read(entry.payload());
        var commit =
                command instanceof Command.OnBehalfOf(var principal, var inner)
                        ? new Commit(entry.id(), principal, inner, result, auth, changes)
                        : new Commit(
                                entry.id(), Principal.ANONYMOUS, command, result, auth, changes);
        listeners.forEach(listener -> listener.accept(commit));
    }

    /// The latest state. Do not change it.
    public KvStore store() {
        return store;
    }

    /// Whether a lease exists and has not ended. One that has ended stays in the store until its
    /// last key is deleted.
    public boolean isAlive(long lease) {
        var stored = store.lease(lease);
        return stored != null && !stored.isRevoked();
    }

    /// The index of the last command.
    public long lastIndex() {
        return lastIndex;
    }

    /// The latest revision.
    public long revision() {
        return store.revision();
    }

    /// The changes of a revision up to the latest, even if it was compacted.
    public List<KeyChange> changesAt(long revision) {
        return revisions.getOrDefault(revision, List.of());
    }

    /// All key-values at a revision up to the latest, even if it was compacted.
    public NavigableMap<Bytes, KeyValue> keyValuesAt(long revision) {
        var keyValues = new TreeMap<Bytes, KeyValue>();
        for (var changes : revisions.headMap(revision, true).values()) {
            for (var change : changes) {
                if (change.isDelete()) {
                    keyValues.remove(change.key());
                } else {
                    keyValues.put(change.key(), change.keyValue());
                }
            }
        }
        return keyValues;
    }
}
