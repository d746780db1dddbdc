package io.balsa.verification.simulation;

import io.balsa.base.Disk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Digesting;
import io.balsa.raft.Incremental;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.machine.PrefixedFiles;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// The real key-value store, used as a set of registers. Its revision files are on the member's
/// disk, and are compacted and cleaned every so often.
final class KvRegisters
        implements RegisterStateMachine<KvResult>, Incremental, StateFiles.Owner, Digesting {
    private static final int FILE_BYTES = 2_000;
    private static final int ENTRIES_PER_COMPACTION = 100;

    private final KvStore store;

    KvRegisters(Disk disk) {
        store =
                new KvStore(
                        disk,
                        StoreOptions.DEFAULT.withFileBytes(FILE_BYTES).withRecentChangesMax(1));
    }

    @Override
    public ByteBuffer command(String name, Action action) {
        var key = Bytes.of(name);
        return CommandFormat.encode(
                switch (action) {
                    case Action.Put(var value) -> new Operation.Put(key, Bytes.of(value), false);
                    case Action.Delete() -> new Operation.DeleteRange(KeyRange.of(key), false);
                    case Action.CompareAndSet(var expected, var value) ->
                            Operation.Txn.compareAndSet(
                                    List.of(compare(key, expected)), key, Bytes.of(value));
                    case Action.Get() ->
                            throw new IllegalArgumentException("a get is not a command");
                });
    }

    private static Compare compare(Bytes key, @Nullable String expected) {
        return expected == null ? Compare.absent(key) : Compare.valueIs(key, Bytes.of(expected));
    }

    @Override
    public Result toResult(Action action, KvResult result) {
        return switch (result) {
            case KvResult.PutResult _ -> new Result.Done();
            case KvResult.DeleteResult(_, var deleted, _) -> new Result.Deleted(deleted > 0);
            case KvResult.TxnResult(_, var succeeded, _) -> new Result.Compared(succeeded);
            case KvResult.RangeResult _,
                    KvResult.AuthResult _,
                    KvResult.CompactResult _,
                    KvResult.LeaseResult _,
                    KvResult.SettingResult _,
                    KvResult.Rejected _ ->
                    throw new AssertionError(action + " returned " + result);
        };
    }

    @Override
    public Result read(String key) {
        var query = RangeQuery.of(KeyRange.of(Bytes.of(key)));
        if (store.read(query) instanceof KvResult.RangeResult(_, var keyValues, _, _)) {
            return new Result.Value(
                    keyValues.isEmpty() ? null : keyValues.getFirst().value().text());
        }
        throw new AssertionError("a range query must return a range");
    }

    @Override
    public long digest() {
        return store.digest();
    }

    @Override
    public StateDigest stateDigest() {
        return store.stateDigest();
    }

    @Override
    public KvResult apply(EntryId id, ByteBuffer command) {
        if (id.index() % ENTRIES_PER_COMPACTION == 0) {
            var _ = store.apply(id, CommandFormat.encode(new Command.Compact(store.revision())));
        }
        return store.apply(id, command).result();
    }

    @Override
    public StateView view() {
        return thenClean(store.view());
    }

    @Override
    public @Nullable StateView delta() {
        var delta = store.delta();
        return delta == null ? null : thenClean(delta);
    }

    private StateView thenClean(StateView view) {
        return new StateView() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                view.writeTo(out);
            }

            @Override
            public void onStored() {
                view.onStored();
                try {
                    while (store.upkeep().clean(FILE_BYTES)) {
                        // Each call is one step.
                    }
                } catch (IOException _) {
                    // The next snapshot tries again.
                }
            }
        };
    }

    @Override
    public Incremental.Merger merger() {
        return store.merger();
    }

    /// A file that could not be read counts as damaged, and is not offered. There is no task here
    /// that repairs it, on the sender or on the receiver, so it is checked again instead.
    @Override
    public StateFiles files() {
        return new PrefixedFiles(
                store.files(),
                snapshot -> {
                    if (!store.upkeep().recheck().isEmpty()) {
                        throw new IOException("a revision file is unreadable");
                    }
                    return snapshot;
                });
    }

    @Override
    public void restore(InputStream in) throws IOException {
        store.restore(in);
    }
}
