package io.balsa.client.simulation;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.node.StateDigest;
import io.balsa.raft.node.StateView;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;
import io.balsa.raft.testkit.simulation.SimulatedService.Member;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// The key-value store of a simulated member. The simulation has clients of its own, which use some
/// keys as registers.
final class StoreRegisters implements RegisterStateMachine<KvResult> {
    private final KvStore store = new KvStore();
    private Runnable onApplied = () -> {};

    static StoreRegisters of(Member<KvResult> member) {
        return (StoreRegisters) member.machine();
    }

    KvStore store() {
        return store;
    }

    /// Calls `listener` after each command.
    void listen(Runnable listener) {
        onApplied = listener;
    }

    @Override
    public ByteBuffer command(String name, Action action) {
        var key = Bytes.of(name);
        return CommandFormat.encode(
                switch (action) {
                    case Action.Put(var value) -> new Operation.Put(key, Bytes.of(value), false);
                    case Action.Delete() -> new Operation.DeleteRange(KeyRange.of(key), false);
                    case Action.CompareAndSet(var expected, var value) -> {
                        var compare =
                                expected == null
                                        ? Compare.absent(key)
                                        : Compare.valueIs(key, Bytes.of(expected));
                        yield Operation.Txn.compareAndSet(List.of(compare), key, Bytes.of(value));
                    }
                    case Action.Get() -> throw new IllegalArgumentException("a get is no command");
                });
    }

    @Override
    public Result toResult(Action action, KvResult result) {
        return switch (result) {
            case PutResult _ -> new Result.Done();
            case DeleteResult delete -> new Result.Deleted(delete.deleted() > 0);
            case TxnResult txn -> new Result.Compared(txn.succeeded());
            default -> throw new AssertionError(action + " has the unexpected result " + result);
        };
    }

    @Override
    public Result read(String key) {
        var found = (RangeResult) store.read(RangeQuery.of(KeyRange.of(Bytes.of(key))));
        return new Result.Value(
                found.keyValues().isEmpty() ? null : found.keyValues().getFirst().value().text());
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
        var result = store.apply(id, command).result();
        onApplied.run();
        return result;
    }

    @Override
    public StateView view() {
        return store.view();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        store.restore(in);
    }
}
