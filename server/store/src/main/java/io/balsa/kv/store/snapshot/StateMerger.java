package io.balsa.kv.store.snapshot;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.mvcc.History.KeyVersion;
import io.balsa.raft.Incremental;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;

/// Merges a base snapshot and its deltas into a new base. Each is sorted, so it streams them side
/// by side, in constant memory. Values are not touched.
public final class StateMerger implements Incremental.Merger {
    @Override
    public void merge(Supplier<InputStream> snapshot, OutputStream out) throws IOException {
        try {
            mergeAll(snapshot, out);
        } catch (IllegalArgumentException | IndexOutOfBoundsException corrupt) {
            throw new IOException("the snapshot is corrupt: " + corrupt, corrupt);
        }
    }

    private static void mergeAll(Supplier<InputStream> snapshot, OutputStream out)
            throws IOException {
        var counter = StateReader.ofAnyVersion(snapshot.get());
        var last = counter.lastHeader();
        var parts = new PriorityQueue<Part>();
        for (var number = 0; number <= counter.deltas(); number++) {
            var reader = StateReader.ofAnyVersion(snapshot.get());
            reader.header();
            while (reader.deltas() < number) {
                reader.skipVersions();
                reader.delta();
            }
            addNext(reader, parts);
        }
        var writer = new StateWriter(out);
        writer.header(last);
        writer.versions(consumer -> {
            while (!parts.isEmpty()) {
                var version = take(parts);
                // A later part repeats a version only to end it.
                while (!parts.isEmpty()
                        && KeyVersion.ORDER.compare(parts.element().next, version) == 0) {
                    version = take(parts);
                }
                if (version.end() > last.revisions().compacted()) {
                    consumer.accept(version);
                }
            }
        });
    }

    private static KeyVersion take(Queue<Part> parts) throws IOException {
        var first = parts.remove();
        addNext(first.reader, parts);
        return first.next;
    }

    private static void addNext(StateReader reader, Queue<Part> parts) throws IOException {
        var next = reader.nextVersion(StateMerger::unreadable);
        if (next != null) {
            parts.add(new Part(reader, next));
        }
    }

    private static void unreadable(KeyValue keyValue, ByteBuffer target) {
        throw new IllegalStateException("a merge reads no values");
    }

    /// The base or a delta, at its next version.
    private record Part(StateReader reader, KeyVersion next) implements Comparable<Part> {
        @Override
        public int compareTo(Part other) {
            var order = KeyVersion.ORDER.compare(next, other.next);
            return order != 0 ? order : Integer.compare(reader.deltas(), other.reader.deltas());
        }
    }
}
