package io.balsa.server.service.backup.archive;

import static java.util.stream.Collectors.joining;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.service.backup.archive.ValueObject.Address;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The objects of one history of one cluster, which have a directory to themselves. Thread-safe.
///
/// @param directory ends with `/`; empty if the store's URL leads into it
public record Timeline(ObjectStore store, String directory) {
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}");

    /// The subdirectories of a timeline.
    public enum Kind {
        CHANGES,
        CHECKPOINTS,
        VALUES;

        private String directory() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Timeline of(ObjectStore store, long cluster, long id) {
        return new Timeline(store, "%016x-%016x/".formatted(cluster, id));
    }

    /// The id of its cluster; 0 if the URL of the store leads into it.
    long cluster() {
        return directory.isEmpty()
                ? 0
                : HexFormat.fromHexDigitsToLong(directory, 0, 2 * Long.BYTES);
    }

    /// The timelines in a store, or the one that its URL leads into.
    ///
    /// @throws IOException if there is none
    public static List<Timeline> findAll(ObjectStore store) throws IOException {
        var names = store.list("");
        if (names.contains(Kind.CHANGES.directory())
                || names.contains(Kind.CHECKPOINTS.directory())) {
            return List.of(new Timeline(store, ""));
        }
        var timelines =
                names.stream()
                        .filter(NAME.asMatchPredicate())
                        .map(name -> new Timeline(store, name + "/"))
                        .toList();
        if (timelines.isEmpty()) {
            throw new IOException("it contains no backup");
        }
        return timelines;
    }

    /// Those of [#findAll] that a cluster has written, or the one that the URL leads into.
    ///
    /// @throws IOException if there is none
    public static List<Timeline> findOwn(ObjectStore store, long cluster) throws IOException {
        var all = findAll(store);
        var id = "%016x".formatted(cluster);
        var own =
                all.stream()
                        .filter(each -> each.directory.isEmpty() || each.directory.startsWith(id))
                        .toList();
        if (own.isEmpty()) {
            throw new IOException(
                    ("it contains no backup of this cluster, %s. To use that of another one,"
                                    + " append its timeline to the path of the URL: %s")
                            .formatted(
                                    id, all.stream().map(Timeline::name).collect(joining(", "))));
        }
        return own;
    }

    /// The name of its directory.
    public String name() {
        return directory.replace("/", "");
    }

    /// An object's name in the store.
    public String path(Kind kind, Object fileName) {
        return directory + kind.directory() + "/" + fileName;
    }

    /// The file names of a kind, in order.
    public List<String> list(Kind kind, int namesMax) throws IOException {
        return store.list(path(kind, ""), "", namesMax);
    }

    public List<ObjectName> checkpoints() throws IOException {
        return parse(list(Kind.CHECKPOINTS, Integer.MAX_VALUE));
    }

    /// The change objects that follow a checkpoint, or all.
    public List<ObjectName> changesAfter(@Nullable ObjectName checkpoint) throws IOException {
        var after = checkpoint == null ? "" : checkpoint.toString();
        return parse(store.list(path(Kind.CHANGES, ""), after, Integer.MAX_VALUE));
    }

    private static List<ObjectName> parse(List<String> fileNames) {
        return fileNames.stream()
                .flatMap(each -> Stream.ofNullable(ObjectName.parse(each)))
                .toList();
    }

    /// Those of the later `changes` that can be replayed after `start`. An object that does not
    /// continue is skipped, because the next term may continue from before it.
    public static List<ObjectName> chain(ObjectName start, List<ObjectName> changes) {
        var chain = new ArrayList<ObjectName>();
        for (var next : changes) {
            if (next.continues(chain.isEmpty() ? start : chain.getLast())) {
                chain.add(next);
            }
        }
        return chain;
    }

    public CheckpointObject readCheckpoint(ObjectName name) throws IOException {
        return read(path(Kind.CHECKPOINTS, name), CheckpointObject::read);
    }

    public ChangeObject readChanges(ObjectName name) throws IOException {
        return read(path(Kind.CHANGES, name), ChangeObject::read);
    }

    List<KeyValue> readValues(ValueObject values) throws IOException {
        return read(path(Kind.VALUES, values.fileName()), values::readLive);
    }

    private <T> T read(String path, ObjectReader.Decoder<T> decoder) throws IOException {
        return ObjectReader.decode(path, store.get(path), decoder);
    }

    public void putCheckpoint(ObjectName name, CheckpointObject checkpoint) throws IOException {
        store.put(path(Kind.CHECKPOINTS, name), checkpoint.encode(name));
    }

    /// Reads the values of key-values that are in revision order, and uploads them.
    public ValueObject putValues(String fileName, List<KeyValue> keyValues) throws IOException {
        var out = new ObjectWriter();
        keyValues.forEach(out::keyValue);
        out.endKeyValues();
        store.put(path(Kind.VALUES, fileName), out.finish(fileName));
        return new ValueObject(
                fileName,
                Address.of(keyValues.getFirst()),
                Address.of(keyValues.getLast()),
                keyValues.stream().mapToLong(KeyValue::bytes).sum(),
                Bytes.EMPTY);
    }

    public void delete(Kind kind, List<?> fileNames) throws IOException {
        if (!fileNames.isEmpty()) {
            store.delete(fileNames.stream().map(each -> path(kind, each)).toList());
        }
    }
}
