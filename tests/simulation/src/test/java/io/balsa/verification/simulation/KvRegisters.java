package io.balsa.verification.simulation;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.node.SnapshotMerger;
import io.balsa.raft.node.StateDigest;
import io.balsa.raft.node.StateView;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The real key-value store, used as a set of registers. Its snapshots are the commands that led to
/// the state: large ones, which need many chunks.
final class KvRegisters implements RegisterStateMachine<KvResult> {
    private final List<Applied> history = new ArrayList<>();
    private final KvStore store;

    /// How many commands the latest snapshot has; 0 if there is none.
    private int stored;

    @SuppressWarnings("ArrayRecordComponent") // They are never compared.
    private record Applied(EntryId id, byte[] command) {}

    KvRegisters() {
        this(new KvStore());
    }

    KvRegisters(KvStore store) {
        this.store = store;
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
        var bytes = new byte[command.remaining()];
        command.duplicate().get(bytes);
        history.add(new Applied(id, bytes));
        return store.apply(id, command).result();
    }

    @Override
    public StateView view() {
        return new Commands(0);
    }

    @Override
    public @Nullable StateView delta() {
        return stored == 0 ? null : new Commands(stored);
    }

    /// Concatenates all lists of commands.
    @Override
    public SnapshotMerger merger() {
        return (snapshot, out) -> write(new DataOutputStream(out), read(snapshot.get()));
    }

    /// The current commands from a given position on.
    private final class Commands implements StateView {
        private final List<Applied> past;
        private final int end = history.size();

        Commands(int from) {
            past = List.copyOf(history.subList(from, end));
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            write(new DataOutputStream(out), past);
        }

        @Override
        public void onStored() {
            stored = end;
        }
    }

    private static void write(DataOutputStream out, List<Applied> past) throws IOException {
        for (var applied : past) {
            out.writeByte(1);
            out.writeLong(applied.id().term());
            out.writeLong(applied.id().index());
            out.writeInt(applied.command().length);
            out.write(applied.command());
        }
        out.flush();
    }

    /// Reads all commands, each once: a delta may begin before the end of what it continues.
    private static List<Applied> read(InputStream in) throws IOException {
        var commands = new ArrayList<Applied>();
        var data = new DataInputStream(in);
        var last = 0L;
        while (in.read() >= 0) {
            var id = new EntryId(data.readLong(), data.readLong());
            var command = data.readNBytes(data.readInt());
            if (id.index() > last) {
                last = id.index();
                commands.add(new Applied(id, command));
            }
        }
        return commands;
    }

    private static InputStream emptyState() throws IOException {
        var empty = new ByteArrayOutputStream();
        new KvStore().view().writeTo(empty);
        return new ByteArrayInputStream(empty.toByteArray());
    }

    @Override
    public void restore(InputStream in) throws IOException {
        history.clear();
        store.restore(emptyState());
        for (var applied : read(in)) {
            apply(applied.id(), ByteBuffer.wrap(applied.command()));
        }
        stored = history.size();
    }
}
