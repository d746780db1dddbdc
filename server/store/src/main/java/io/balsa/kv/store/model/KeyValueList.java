package io.balsa.kv.store.model;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.ValueLoading.ValueSource;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/// The key-values of a result, which may be as many as the store has.
///
/// A short list holds them as objects. A long one packs each into about 20 bytes, in
/// [VersionFormat], and unpacks it for every access. A packed key-value shares its key with the
/// index, and reads its value from the files.
///
/// One thread fills it. Once it is part of a result, it does not change, and any thread may read
/// it.
public final class KeyValueList extends AbstractList<KeyValue> implements RandomAccess {
    /// A list with more is packed.
    static final int OBJECTS_MAX = 16_384;

    /// The heap size of a key-value without its key and its value.
    static final int OBJECT_BYTES = 96;

    private static final int PAGE_SIZE = 256;

    private final List<Page> pages = new ArrayList<>();

    /// Those after the pages.
    private final ArrayList<KeyValue> objects = new ArrayList<>();

    private int packed;
    private long packedBytes;

    /// Reads the values of all packed key-values, which belong to one store.
    private ValueSource values = KeyValue.LOST;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Page(byte[][] keys, char[] offsets, byte[] data) {}

    /// An immutable list with the same key-values, which is `keyValues` if that is of this class.
    static List<KeyValue> immutable(List<KeyValue> keyValues) {
        return keyValues instanceof KeyValueList ? keyValues : List.copyOf(keyValues);
    }

    /// Appends a key-value. If the list gets packed, its value must be in the files.
    @Override
    public boolean add(KeyValue keyValue) {
        objects.add(keyValue);
        if (objects.size() == (packed == 0 ? OBJECTS_MAX + PAGE_SIZE : PAGE_SIZE)) {
            pack();
        }
        return true;
    }

    /// Packs the list, however short it is. Nothing may be appended afterwards.
    public void pack() {
        for (var from = 0; from < objects.size(); from += PAGE_SIZE) {
            pages.add(page(objects.subList(from, Math.min(from + PAGE_SIZE, objects.size()))));
        }
        packed += objects.size();
        objects.clear();
        objects.trimToSize();
    }

    private Page page(List<KeyValue> keyValues) {
        var keys = new byte[keyValues.size()][];
        var offsets = new char[keys.length];
        var bytesMax = VersionFormat.NUMBER_BYTES_MAX + Integer.BYTES + VersionFormat.BYTES_MAX;
        var data = ByteBuffer.allocate(keys.length * bytesMax);
        for (var i = 0; i < keys.length; i++) {
            var keyValue = keyValues.get(i);
            values = keyValue.valueSize() == 0 ? values : requireNonNull(keyValue.source());
            keys[i] = keyValue.key().array();
            offsets[i] = (char) data.position();
            VersionFormat.putNumber(data, keyValue.modRevision());
            data.putInt(keyValue.valueChecksum());
            VersionFormat.put(data, keyValue, keyValue.modRevision());
        }
        packedBytes += OBJECT_BYTES + (long) keys.length * (Integer.BYTES + Character.BYTES);
        packedBytes += data.position();
        return new Page(keys, offsets, Arrays.copyOf(data.array(), data.position()));
    }

    @Override
    public KeyValue get(int index) {
        if (Objects.checkIndex(index, size()) >= packed) {
            return objects.get(index - packed);
        }
        var page = pages.get(index / PAGE_SIZE);
        var data = ByteBuffer.wrap(page.data).position(page.offsets[index % PAGE_SIZE]);
        var revision = VersionFormat.readNumber(data);
        var checksum = data.getInt();
        var key = Bytes.owning(page.keys[index % PAGE_SIZE]);
        return VersionFormat.get(data, key, revision, values, checksum);
    }

    @Override
    public int size() {
        return packed + objects.size();
    }

    /// The same key-values in another order. Sorting does not unpack them all at once.
    public List<KeyValue> sorted(Comparator<KeyValue> order) {
        var indexes =
                IntStream.range(0, size())
                        .boxed()
                        .sorted(Comparator.comparing(this::get, order))
                        .mapToInt(Integer::intValue)
                        .toArray();
        return new AbstractList<>() {
            @Override
            public KeyValue get(int index) {
                return KeyValueList.this.get(indexes[index]);
            }

            @Override
            public int size() {
                return indexes.length;
            }
        };
    }

    /// About how much memory a list holds, without keys and values.
    static long heapBytes(List<KeyValue> keyValues) {
        return keyValues instanceof KeyValueList list
                ? list.packedBytes + (long) OBJECT_BYTES * list.objects.size()
                : (long) OBJECT_BYTES * keyValues.size();
    }
}
