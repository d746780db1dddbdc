package io.balsa.raft.node.machine;

import io.balsa.raft.Incremental;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/// A [StateMachineAdapter] that passes every call to another, unless a wrapper overrides it.
public interface ForwardingMachine<R> extends StateMachineAdapter<R> {
    StateMachineAdapter<R> machine();

    @Override
    default R apply(EntryId id, ByteBuffer command) {
        return machine().apply(id, command);
    }

    @Override
    default boolean batches(Entry command) {
        return machine().batches(command);
    }

    @Override
    default List<R> applyAll(List<Entry> commands) {
        return machine().applyAll(commands);
    }

    @Override
    default ByteBuffer envelope(ByteBuffer command, @Nullable SessionHeader session) {
        return machine().envelope(command, session);
    }

    @Override
    default @Nullable StateView view() throws IOException {
        return machine().view();
    }

    @Override
    default @Nullable StateView delta() throws IOException {
        return machine().delta();
    }

    @Override
    default Incremental.@Nullable Merger merger() {
        return machine().merger();
    }

    @Override
    default @Nullable StateFiles files() {
        return machine().files();
    }

    @Override
    default void restore(InputStream in) throws IOException {
        machine().restore(in);
    }

    @Override
    default StateDigest stateDigest() {
        return machine().stateDigest();
    }

    @Override
    default EntryId applied() {
        return machine().applied();
    }

    @Override
    default boolean runsAhead() {
        return machine().runsAhead();
    }

    @Override
    default boolean recovers() {
        return machine().recovers();
    }

    @Override
    default boolean isStorageFault(Throwable thrown) {
        return machine().isStorageFault(thrown);
    }

    @Override
    default EntryId reopen() {
        return machine().reopen();
    }

    @Override
    default void onEmptyLog() {
        machine().onEmptyLog();
    }

    @Override
    default void onDamage(Consumer<StorageFault> ofState, Runnable ofSnapshot) {
        machine().onDamage(ofState, ofSnapshot);
    }

    @Override
    default void close() {
        machine().close();
    }
}
