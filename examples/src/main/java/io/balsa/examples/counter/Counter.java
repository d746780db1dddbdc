package io.balsa.examples.counter;

import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// A counter. Each command adds to it, and its result is the sum.
public final class Counter implements StateMachine<Long>, Snapshotting {
    private long value;

    /// A command that adds `amount`.
    static ByteBuffer add(long amount) {
        return ByteBuffer.allocate(Long.BYTES).putLong(amount).flip();
    }

    @Override
    public Long apply(EntryId id, ByteBuffer command) {
        if (command.remaining() == Long.BYTES) {
            value += command.getLong();
        }
        return value;
    }

    @Override
    public StateView view() {
        var copy = value;
        return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        value = new DataInputStream(in).readLong();
    }

    long value() {
        return value;
    }
}
