package io.balsa.cli.history;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KvResponse;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Writes many keys in few transactions. Each write has a condition of its own, so one that is
/// rejected does not hold up the others.
final class BatchWriter {
    /// Of the default limit of 128 operations, one must remain for the nested transactions.
    private static final int WRITES_MAX = 127;

    private static final int BYTES_MAX = 1 << 20;

    /// As the expected revision of a write: whatever the key is.
    static final long ANY = -1;

    private final CommandLineClient client;
    private final Consumer<Write> onRejected;
    private final List<Write> batch = new ArrayList<>();
    private long batchBytes;
    private long written;

    /// @param value null deletes the key
    /// @param expected the revision of the key's last change; 0 if it must be absent, or [#ANY]
    record Write(Bytes key, @Nullable Bytes value, long lease, long expected) {
        private Operation operation() {
            var change =
                    value == null
                            ? Operation.delete(KeyRange.of(key))
                            : Operation.put(key, value, lease);
            return Operation.transaction(
                    expected == ANY
                            ? Transaction.of(change)
                            : Transaction.when(Condition.unchangedSince(key, expected))
                                    .then(change));
        }
    }

    /// @param onRejected receives the writes whose key is not as expected, or whose lease is gone
    BatchWriter(CommandLineClient client, Consumer<Write> onRejected) {
        this.client = client;
        this.onRejected = onRejected;
    }

    void add(Write write) {
        var bytes = 2L * write.key.size() + (write.value == null ? 0 : write.value.size());
        if (batch.size() == WRITES_MAX || batchBytes + bytes > BYTES_MAX) {
            flush();
        }
        batch.add(write);
        batchBytes += bytes;
    }

    /// Writes what is pending.
    ///
    /// @throws CommandLineFailure if that fails; the hint says how many keys were written
    void flush() {
        try {
            if (!batch.isEmpty()) {
                commit(batch);
            }
        } catch (CommandLineFailure failure) {
            throw failure.note("Keys written before: %d.".formatted(written));
        }
        batch.clear();
        batchBytes = 0;
    }

    /// Splits a transaction that exceeds the cluster's limits, has a key twice, or needs a lease
    /// that has expired.
    private void commit(List<Write> writes) {
        var transaction =
                Transaction.of(writes.stream().map(Write::operation).toArray(Operation[]::new));
        KvResponse.Committed response;
        try {
            response = client.keys("writing", keys -> keys.commit(transaction));
        } catch (CommandLineFailure failure) {
            var isTooMuch =
                    CommandLineClient.isCausedBy(failure, FailureReason.TOO_LARGE)
                            || CommandLineClient.isCausedBy(failure, FailureReason.INVALID);
            var lacksLease = CommandLineClient.isCausedBy(failure, FailureReason.NOT_FOUND);
            if (lacksLease && writes.size() == 1) {
                onRejected.accept(writes.getFirst());
                return;
            }
            if (isTooMuch && writes.size() == 1) {
                var key = PrintableBytes.text(writes.getFirst().key);
                throw failure.note("Rejected key: %.200s".formatted(key));
            }
            if (!(isTooMuch || lacksLease)) {
                throw failure;
            }
            commit(writes.subList(0, writes.size() / 2));
            commit(writes.subList(writes.size() / 2, writes.size()));
            return;
        }
        for (var i = 0; i < writes.size(); i++) {
            if (((KvResponse.Committed) response.results().get(i)).succeeded()) {
                written++;
            } else {
                onRejected.accept(writes.get(i));
            }
        }
    }

    long written() {
        return written;
    }
}
