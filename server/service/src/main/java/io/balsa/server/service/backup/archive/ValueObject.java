package io.balsa.server.service.backup.archive;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.VersionFormat;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/// What a checkpoint records about an object with key-values. These are in revision order, and so
/// are the value objects of a checkpoint. Later checkpoints name the same object while enough of it
/// is live.
///
///     values = keyValue… 0
///
/// @param bytes of all its keys and values
/// @param live the addresses of those that the checkpoint has; empty if it has all
public record ValueObject(String fileName, Address first, Address last, long bytes, Bytes live) {
    /// Identifies a version of a key.
    public record Address(long revision, int subRevision) implements Comparable<Address> {
        private static final Comparator<Address> ORDER =
                Comparator.comparingLong(Address::revision).thenComparingInt(Address::subRevision);

        public static Address of(KeyValue keyValue) {
            return new Address(keyValue.modRevision(), keyValue.subRevision());
        }

        @Override
        public int compareTo(Address other) {
            return ORDER.compare(this, other);
        }
    }

    /// The checkpoint that a value object was written for; null if the name is not that of one.
    public static @Nullable ObjectName originOf(String fileName) {
        return ObjectName.parse(fileName.substring(0, Math.max(0, fileName.lastIndexOf('.'))));
    }

    public static String fileName(ObjectName origin, int number) {
        return origin + "." + number;
    }

    /// The same object in a checkpoint that has only these of its key-values, at least one.
    public ValueObject keeping(List<KeyValue> survivors) {
        if (survivors.stream().mapToLong(KeyValue::bytes).sum() == bytes) {
            return new ValueObject(fileName, first, last, bytes, Bytes.EMPTY);
        }
        var addresses = ByteBuffer.allocate(2 * VersionFormat.NUMBER_BYTES_MAX * survivors.size());
        var revision = first.revision;
        for (var keyValue : survivors) {
            VersionFormat.putNumber(addresses, keyValue.modRevision() - revision);
            VersionFormat.putNumber(addresses, keyValue.subRevision());
            revision = keyValue.modRevision();
        }
        return new ValueObject(fileName, first, last, bytes, Bytes.copyOf(addresses.flip()));
    }

    /// Decodes the object, and returns its live key-values.
    List<KeyValue> readLive(ObjectReader in) {
        var keyValues = in.keyValues();
        if (live.isEmpty()) {
            return keyValues;
        }
        var wanted = new HashSet<Address>();
        var addresses = live.buffer();
        for (var revision = first.revision; addresses.hasRemaining(); ) {
            revision += VersionFormat.readNumber(addresses);
            wanted.add(new Address(revision, VersionFormat.readCount(addresses)));
        }
        return keyValues.stream().filter(each -> wanted.contains(Address.of(each))).toList();
    }

    void writeReference(ObjectWriter out) {
        out.bytes(Bytes.of(fileName));
        for (var address : List.of(first, last)) {
            out.number(address.revision);
            out.number(address.subRevision);
        }
        out.number(bytes);
        out.bytes(live);
    }

    static ValueObject readReference(ObjectReader in) throws IOException {
        var fileName = in.bytes().text();
        if (originOf(fileName) == null || fileName.contains("/")) {
            throw new IOException("it names an object outside the backup");
        }
        return new ValueObject(
                fileName,
                new Address(in.number(), in.count()),
                new Address(in.number(), in.count()),
                in.number(),
                in.bytes());
    }
}
