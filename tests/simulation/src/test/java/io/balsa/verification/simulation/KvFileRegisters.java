package io.balsa.verification.simulation;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.KvResult;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.node.SnapshotMerger;
import io.balsa.raft.node.StateDigest;
import io.balsa.raft.node.StateFiles;
import io.balsa.raft.node.StateView;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.simulation.RegisterStateMachine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// Like [KvRegisters], but with the store's own snapshots and its revision files on the simulated
/// disk.
final class KvFileRegisters implements RegisterStateMachine<KvResult> {
    private final KvStore store;
    private final KvRegisters registers;

    KvFileRegisters(Disk disk) {
        store = new KvStore(disk, StoreOptions.DEFAULT.withFileBytes(2_000));
        registers = new KvRegisters(store);
    }

    @Override
    public ByteBuffer command(String key, Action action) {
        return registers.command(key, action);
    }

    @Override
    public Result toResult(Action action, KvResult result) {
        return registers.toResult(action, result);
    }

    @Override
    public Result read(String key) {
        return registers.read(key);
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
        return store.apply(id, command).result();
    }

    @Override
    public StateView view() {
        return store.view();
    }

    @Override
    public @Nullable StateView delta() {
        return store.delta();
    }

    @Override
    public SnapshotMerger merger() {
        return store.merger();
    }

    @Override
    public StateFiles files() {
        return store.files();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        store.restore(in);
    }
}
