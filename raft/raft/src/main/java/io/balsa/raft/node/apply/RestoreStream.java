package io.balsa.raft.node.apply;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/// The stream from which a state machine is restored. It counts its bytes, and fails when the
/// member stops, so that a large snapshot does not delay that.
final class RestoreStream extends FilterInputStream {
    private final BooleanSupplier isStopping;
    private final LongConsumer onRead;

    RestoreStream(InputStream snapshot, BooleanSupplier isStopping, LongConsumer onRead) {
        super(snapshot);
        this.isStopping = isStopping;
        this.onRead = onRead;
    }

    @Override
    public int read() throws IOException {
        checkNotStopping();
        var next = super.read();
        onRead.accept(next < 0 ? 0 : 1);
        return next;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        checkNotStopping();
        var bytes = super.read(target, offset, length);
        onRead.accept(Math.max(0, bytes));
        return bytes;
    }

    private void checkNotStopping() throws IOException {
        if (isStopping.getAsBoolean()) {
            throw new IOException("the member is stopping");
        }
    }
}
