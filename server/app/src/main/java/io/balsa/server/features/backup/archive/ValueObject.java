package io.balsa.server.features.backup.archive;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.VersionFormat;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.service.backup.format.ValueReference;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What a checkpoint records about an object with key-values. These are in revision order, and so
/// are the value objects of a checkpoint. An object has all that were live between two addresses at
/// the revision in its name. Later checkpoints name the same object while enough of it is live.
///
/// @param bytes of all its keys and values
/// @param live see [ValueReference#getLive]
public record ValueObject(
        ObjectName name,
        ValueAddress first,
        ValueAddress last,
        int count,
        long bytes,
        ByteString live) {

    /// A new object with these key-values, at least one.
    public static ValueObject of(ObjectName name, List<KeyValue> keyValues) {
        return new ValueObject(
                name,
                ValueAddress.of(keyValues.getFirst()),
                ValueAddress.of(keyValues.getLast()),
                keyValues.size(),
                keyValues.stream().mapToLong(KeyValue::bytes).sum(),
                ByteString.EMPTY);
    }

    static ValueObject of(ValueReference reference, String checkpoint)
            throws DamagedObjectException {
        var name = ObjectName.parse(reference.getName());
        if (name == null) {
            throw new DamagedObjectException(
                    checkpoint, "names an object outside the backup", null);
        }
        return new ValueObject(
                name,
                new ValueAddress(reference.getFirstRevision(), reference.getFirstSubRevision()),
                new ValueAddress(reference.getLastRevision(), reference.getLastSubRevision()),
                reference.getCount(),
                reference.getBytes(),
                reference.getLive());
    }

    public ValueReference reference() {
        return ValueReference.newBuilder()
                .setName(name.toString())
                .setFirstRevision(first.revision())
                .setFirstSubRevision(first.subRevision())
                .setLastRevision(last.revision())
                .setLastSubRevision(last.subRevision())
                .setCount(count)
                .setBytes(bytes)
                .setLive(live)
                .build();
    }

    /// The same object with all its key-values.
    public ValueObject whole() {
        return new ValueObject(name, first, last, count, bytes, ByteString.EMPTY);
    }

    /// The same object in a checkpoint that has only these of its key-values, at least one.
    public ValueObject keeping(List<KeyValue> survivors) {
        if (survivors.size() == count) {
            return whole();
        }
        var addresses = ByteBuffer.allocate(2 * VersionFormat.NUMBER_BYTES_MAX * survivors.size());
        var revision = first.revision();
        for (var keyValue : survivors) {
            VersionFormat.putNumber(addresses, keyValue.modRevision() - revision);
            VersionFormat.putNumber(addresses, keyValue.subRevision());
            revision = keyValue.modRevision();
        }
        return new ValueObject(
                name, first, last, count, bytes, ByteString.copyFrom(addresses.flip()));
    }

    /// Those of the object's key-values that the checkpoint has.
    List<KeyValue> liveOf(List<KeyValue> keyValues) {
        var wanted = liveAddresses();
        return keyValues.stream()
                .filter(each -> live.isEmpty() || wanted.contains(ValueAddress.of(each)))
                .toList();
    }

    int liveCount() {
        return live.isEmpty() ? count : liveAddresses().size();
    }

    private Set<ValueAddress> liveAddresses() {
        var wanted = new HashSet<ValueAddress>();
        var addresses = live.asReadOnlyByteBuffer();
        for (var revision = first.revision(); addresses.hasRemaining(); ) {
            revision += VersionFormat.readNumber(addresses);
            wanted.add(new ValueAddress(revision, VersionFormat.readCount(addresses)));
        }
        return wanted;
    }
}
