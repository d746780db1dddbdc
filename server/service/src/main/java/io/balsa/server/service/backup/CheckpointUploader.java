package io.balsa.server.service.backup;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.backup.BackupReadView.State;
import io.balsa.server.service.backup.archive.CheckpointObject;
import io.balsa.server.service.backup.archive.DamagedObjectException;
import io.balsa.server.service.backup.archive.LeaseTtls;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.Timeline;
import io.balsa.server.service.backup.archive.Timeline.Kind;
import io.balsa.server.service.backup.archive.ValueObject;
import io.balsa.server.service.backup.archive.ValueObject.Address;
import io.balsa.server.service.backup.snapshot.Progress;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/// Uploads checkpoints, and of their values only those that the backup lacks. Its methods block,
/// and one thread at a time calls them.
///
/// A value's address is its revision, on every member. So the index alone tells what is still live
/// of a value object, even if another leader has written it. An object is kept while at least half
/// of it is live; otherwise its survivors are uploaded again, together with their neighbors'.
final class CheckpointUploader {
    /// An object that is smaller than this fraction of a full one is merged with its neighbors.
    private static final int SMALL_FRACTION = 32;

    /// What a key-value is counted as in addition to its key and value, while it is held.
    private static final int KEY_VALUE_OVERHEAD_BYTES = 64;

    private final Timeline timeline;
    private final int objectBytes;

    /// The value objects that the next checkpoint may name, in order. After a failure, they include
    /// those that it has uploaded.
    private List<ValueObject> reusable = List.of();

    CheckpointUploader(Timeline timeline, int objectBytes) {
        this.timeline = timeline;
        this.objectBytes = objectBytes;
    }

    /// Reads the latest checkpoint, and returns whether all its objects exist. It must not be later
    /// than the state that is uploaded next.
    boolean inspect(ObjectName checkpoint) throws IOException {
        try {
            var values = timeline.readCheckpoint(checkpoint).values();
            reusable = reusable.isEmpty() ? values : reusable;
            return existing(values).size() == values.size();
        } catch (DamagedObjectException _) {
            return false;
        }
    }

    private List<ValueObject> existing(List<ValueObject> values) throws IOException {
        var names = new HashSet<>(timeline.list(Kind.VALUES, Integer.MAX_VALUE));
        return values.stream().filter(each -> names.contains(each.fileName())).toList();
    }

    /// @param name of the change object that ends with `state`
    void upload(ObjectName name, State state, Progress progress) throws IOException {
        var pass = new Pass(name, new ArrayDeque<>(existing(reusable)));
        var content = state.content();
        try {
            var bytes = new long[1];
            content.keyValuesAt(
                    content.revision(),
                    keyValue -> {
                        pass.add(keyValue);
                        bytes[0] += keyValue.bytes();
                        progress.report("uploading", (double) bytes[0] / state.liveBytes());
                    });
            pass.finish();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        } finally {
            reusable = Stream.concat(pass.named.stream(), pass.candidates.stream()).toList();
        }
        var leases = LeaseTtls.of(content.leases());
        timeline.putCheckpoint(name, new CheckpointObject(state.mark(), leases, pass.named));
    }

    /// Merges the key-values, which come in revision order, with the existing objects.
    private final class Pass {
        private final ObjectName name;
        private final Deque<ValueObject> candidates;
        private final List<ValueObject> named = new ArrayList<>();

        /// What is live of the first candidate.
        private final List<KeyValue> survivors = new ArrayList<>();

        private final List<KeyValue> unsent = new ArrayList<>();
        private long unsentBytes;

        Pass(ObjectName name, Deque<ValueObject> candidates) {
            this.name = name;
            this.candidates = candidates;
        }

        void add(KeyValue keyValue) {
            var address = Address.of(keyValue);
            while (!candidates.isEmpty() && candidates.getFirst().last().compareTo(address) < 0) {
                decide(candidates.removeFirst());
            }
            if (!candidates.isEmpty() && candidates.getFirst().first().compareTo(address) <= 0) {
                survivors.add(keyValue);
            } else {
                append(keyValue);
            }
        }

        void finish() {
            while (!candidates.isEmpty()) {
                decide(candidates.removeFirst());
            }
            flush();
        }

        private void decide(ValueObject candidate) {
            var liveBytes = survivors.stream().mapToLong(KeyValue::bytes).sum();
            var weight = liveBytes + (long) KEY_VALUE_OVERHEAD_BYTES * survivors.size();
            if (2 * liveBytes >= candidate.bytes() && weight >= objectBytes / SMALL_FRACTION) {
                flush();
                named.add(candidate.keeping(survivors));
            } else {
                survivors.forEach(this::append);
            }
            survivors.clear();
        }

        private void append(KeyValue keyValue) {
            unsent.add(keyValue);
            unsentBytes += keyValue.bytes() + KEY_VALUE_OVERHEAD_BYTES;
            if (unsentBytes >= objectBytes) {
                flush();
            }
        }

        private void flush() {
            if (unsent.isEmpty()) {
                return;
            }
            try {
                named.add(timeline.putValues(ValueObject.fileName(name, named.size()), unsent));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            unsent.clear();
            unsentBytes = 0;
        }
    }
}
