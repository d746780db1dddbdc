package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.server.features.backup.BackupLog.View;
import io.balsa.server.features.backup.archive.Archive.Decoded;
import io.balsa.server.features.backup.archive.LeaseTtls;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.ValueObject;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.service.backup.format.Contents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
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

    private final ContinuousBackup backup;
    private final Timeline timeline;
    private final int objectBytes;
    private final ObjLongConsumer<ValueObject> listener;

    /// The value objects that the next checkpoint may name, in order. After a failure, they include
    /// those that it has uploaded.
    private List<ValueObject> reusable = List.of();

    /// @param listener is told of each new value object, with a Unix time before its upload
    CheckpointUploader(
            ContinuousBackup backup, Timeline timeline, ObjLongConsumer<ValueObject> listener) {
        this.backup = backup;
        this.timeline = timeline;
        this.objectBytes = backup.objectBytes;
        this.listener = listener;
    }

    /// @param values of a checkpoint that is not later than the next one
    void reuse(List<ValueObject> values) {
        reusable = values;
    }

    /// Uploads the values that the backup lacks, and returns all that a checkpoint must name.
    ///
    /// @param name of the change object that ends with `view`
    List<ValueObject> uploadValues(ObjectName name, View view, Progress progress)
            throws IOException {
        var pass = new Pass(name, new ArrayDeque<>(reusable));
        var content = view.content();
        try {
            var bytes = new long[1];
            content.keyValuesAt(
                    content.revision(),
                    keyValue -> {
                        pass.add(keyValue);
                        bytes[0] += keyValue.bytes();
                        progress.report("uploading", (double) bytes[0] / view.liveBytes());
                    });
            pass.finish();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        } finally {
            reusable = Stream.concat(pass.named.stream(), pass.candidates.stream()).toList();
        }
        return pass.named;
    }

    /// Completes a checkpoint, and returns its name.
    ObjectName upload(ObjectName name, View view, List<ValueObject> values) throws IOException {
        var contents =
                LeaseTtls.of(view.content().leases())
                        .addChanges(LeaseTtls.NONE, Contents.newBuilder())
                        .setAuth(Decoded.encode(view.content().auth()))
                        .setSummary(view.summary());
        var envelope = backup.envelope();
        values.forEach(each -> envelope.addValues(each.reference()));
        var object = timeline.seal(Kind.CHECKPOINTS, envelope, contents.build(), _ -> name);
        timeline.put(object);
        return object.name();
    }

    /// Records that the backup has lost something.
    @FunctionalInterface
    interface Loss {
        void record() throws IOException;
    }

    /// Uploads value objects again, with what the store still has of them.
    ///
    /// @param loss is recorded before each one that is incomplete, which no later check would
    ///   notice
    void replace(List<ValueObject> damaged, View view, Progress progress, Loss loss)
            throws IOException {
        var content = view.content();
        var byRevision =
                damaged.stream()
                        .collect(
                                groupingBy(
                                        each ->
                                                Math.max(
                                                        each.name().revision(),
                                                        content.compactedRevision()),
                                        TreeMap::new,
                                        toList()));
        for (var group : byRevision.entrySet()) {
            var replacement = new Replacement(group.getValue(), loss);
            try {
                content.keyValuesAt(
                        group.getKey(),
                        keyValue -> {
                            replacement.add(keyValue);
                            progress.report("repairing", 0);
                        });
                replacement.finishBefore(view.end());
            } catch (UncheckedIOException failure) {
                throw failure.getCause();
            }
        }
    }

    private ObjectName put(ObjectName name, List<KeyValue> keyValues) {
        var records = new ChangeRecords();
        keyValues.forEach(records::add);
        try {
            var object = backup.seal(timeline, Kind.VALUES, Decoded.with(records), _ -> name);
            timeline.put(object);
            return object.name();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Sorts key-values, which come in revision order, into the objects that held them.
    private final class Replacement {
        private final SequencedMap<ValueObject, List<KeyValue>> open = new LinkedHashMap<>();
        private final Deque<ValueObject> later;
        private final Loss loss;

        Replacement(List<ValueObject> objects, Loss loss) {
            this.loss = loss;
            later =
                    new ArrayDeque<>(
                            objects.stream()
                                    .sorted(Comparator.comparing(ValueObject::first))
                                    .toList());
        }

        void add(KeyValue keyValue) {
            finishBefore(ValueAddress.of(keyValue));
            open.values().forEach(found -> found.add(keyValue));
        }

        void finishBefore(ValueAddress address) {
            while (!later.isEmpty() && !address.isBefore(later.getFirst().first())) {
                open.put(later.removeFirst(), new ArrayList<>());
            }
            for (var object : List.copyOf(open.keySet())) {
                if (object.last().isBefore(address)) {
                    var found = requireNonNull(open.remove(object));
                    if (found.size() != object.count()) {
                        try {
                            loss.record();
                        } catch (IOException failure) {
                            throw new UncheckedIOException(failure);
                        }
                    }
                    put(object.name(), found);
                }
            }
        }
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
            var address = ValueAddress.of(keyValue);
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
            var millis = backup.millis();
            var random = name.with(backup.runtime.random().nextLong(), name.id());
            var object = ValueObject.of(put(random, unsent), unsent);
            named.add(object);
            listener.accept(object, millis);
            unsent.clear();
            unsentBytes = 0;
        }
    }
}
