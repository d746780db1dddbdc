package io.balsa.examples.counter;

import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Four accounts with 100 each. The result of a transfer is whether the payer could afford it.
class Bank implements ExactlyOnce<Boolean>, Snapshotting {
    private final int[] balances = {100, 100, 100, 100};

    static ByteBuffer transfer(int from, int to, int amount) {
        return ByteBuffer.wrap(new byte[] {(byte) from, (byte) to, (byte) amount});
    }

    @Override
    public Boolean apply(EntryId id, ByteBuffer command) {
        var from = command.get();
        var to = command.get();
        var amount = command.get();
        if (balances[from] < amount) {
            return false;
        }
        balances[from] -= amount;
        balances[to] += amount;
        return true;
    }

    @Override
    public byte[] encodeResult(Boolean isPaid) {
        return new byte[] {(byte) (isPaid ? 1 : 0)};
    }

    @Override
    public Boolean decodeResult(byte[] bytes) {
        return bytes[0] == 1;
    }

    @Override
    public StateView view() {
        var copy = ByteBuffer.allocate(balances.length * Integer.BYTES);
        copy.asIntBuffer().put(balances);
        return out -> out.write(copy.array());
    }

    @Override
    public void restore(InputStream in) throws IOException {
        ByteBuffer.wrap(in.readAllBytes()).asIntBuffer().get(balances);
    }

    List<Integer> balances() {
        return Arrays.stream(balances).boxed().toList();
    }

    int total() {
        return Arrays.stream(balances).sum();
    }
}
