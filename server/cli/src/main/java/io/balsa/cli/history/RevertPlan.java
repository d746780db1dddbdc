package io.balsa.cli.history;

import io.balsa.cli.history.BatchWriter.Write;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;

/// The writes that turn the present keys of a range into their past.
///
/// A key with a lease belongs to a client, as a lock or a registration. So the plan restores none
/// whose lease has ended, and touches none that a client has taken since.
///
/// @param skipped the keys that differ, but are left alone because of their lease
record RevertPlan(List<Write> writes, List<Bytes> skipped) {
    /// Compares two states, each in key order.
    static RevertPlan of(
            Iterator<KeyValue> past, Iterator<KeyValue> present, LongPredicate isLive) {
        var plan = new RevertPlan(new ArrayList<>(), new ArrayList<>());
        var then = next(past);
        var now = next(present);
        while (then != null || now != null) {
            var order = then == null ? 1 : now == null ? -1 : then.key().compareTo(now.key());
            plan.add(order <= 0 ? then : null, order >= 0 ? now : null, isLive);
            then = order <= 0 ? next(past) : then;
            now = order >= 0 ? next(present) : now;
        }
        return plan;
    }

    private static @Nullable KeyValue next(Iterator<KeyValue> keyValues) {
        return keyValues.hasNext() ? keyValues.next() : null;
    }

    private void add(@Nullable KeyValue then, @Nullable KeyValue now, LongPredicate isLive) {
        var key = Objects.requireNonNull(then == null ? now : then).key();
        var value = then == null ? null : then.value();
        var lease = then == null ? 0 : then.lease();
        if (now != null && now.value().equals(value) && now.lease() == lease) {
            return;
        }
        var isTaken = now != null && now.lease() != 0 && now.lease() != lease;
        if (isTaken || (lease != 0 && !isLive.test(lease))) {
            skipped.add(key);
        } else {
            writes.add(new Write(key, value, lease, now == null ? 0 : now.modRevision()));
        }
    }

    /// Writes the plan, except the keys that have changed since it was made.
    Outcome execute(CommandLineClient client) {
        var conflicts = new ArrayList<Bytes>();
        var writer = new BatchWriter(client, write -> conflicts.add(write.key()));
        writes.forEach(writer::add);
        writer.flush();
        return new Outcome(writer.written(), conflicts);
    }

    /// @param conflicts the keys that had changed, and were not written
    record Outcome(long written, List<Bytes> conflicts) {}
}
