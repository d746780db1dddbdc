package io.balsa.server.api.etcd;

import static io.balsa.wire.etcd.KeyValue.CREATE_REVISION_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.KEY_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.LEASE_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.MOD_REVISION_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.VALUE_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.VERSION_FIELD_NUMBER;

import io.balsa.kv.store.model.KeyChange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.net.large.WireFields;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;

import java.nio.ByteBuffer;

/// Encodes key-values and events to the same bytes as their protobuf messages, without building
/// them. A size needs no value, and a value is copied from the store into the target directly.
final class KeyValueEncoding {

    private KeyValueEncoding() {}

    static long size(KeyValue keyValue) {
        return bytesSize(KEY_FIELD_NUMBER, keyValue.key().size())
                + WireFields.numberSize(CREATE_REVISION_FIELD_NUMBER, keyValue.createRevision())
                + WireFields.numberSize(MOD_REVISION_FIELD_NUMBER, keyValue.modRevision())
                + WireFields.numberSize(VERSION_FIELD_NUMBER, keyValue.version())
                + bytesSize(VALUE_FIELD_NUMBER, keyValue.valueSize())
                + WireFields.numberSize(LEASE_FIELD_NUMBER, keyValue.lease());
    }

    private static long bytesSize(int field, int size) {
        return size == 0 ? 0 : WireFields.size(field, size);
    }

    /// May read the disk.
    static void put(ByteBuffer target, KeyValue keyValue) {
        if (!keyValue.key().isEmpty()) {
            WireFields.putLength(target, KEY_FIELD_NUMBER, keyValue.key().size());
            keyValue.key().writeTo(target);
        }
        WireFields.putNumber(target, CREATE_REVISION_FIELD_NUMBER, keyValue.createRevision());
        WireFields.putNumber(target, MOD_REVISION_FIELD_NUMBER, keyValue.modRevision());
        WireFields.putNumber(target, VERSION_FIELD_NUMBER, keyValue.version());
        if (keyValue.valueSize() > 0) {
            WireFields.putLength(target, VALUE_FIELD_NUMBER, keyValue.valueSize());
            keyValue.writeValueTo(target);
        }
        WireFields.putNumber(target, LEASE_FIELD_NUMBER, keyValue.lease());
    }

    /// @param previous whether the event includes the previous key-value
    static long eventSize(KeyChange change, boolean previous) {
        var before = previous ? change.previous() : null;
        return WireFields.numberSize(Event.TYPE_FIELD_NUMBER, type(change))
                + WireFields.size(Event.KV_FIELD_NUMBER, size(change.keyValue()))
                + (before == null ? 0 : WireFields.size(Event.PREV_KV_FIELD_NUMBER, size(before)));
    }

    /// May read the disk.
    ///
    /// @param previous whether to include the previous key-value
    static void putEvent(ByteBuffer target, KeyChange change, boolean previous) {
        WireFields.putNumber(target, Event.TYPE_FIELD_NUMBER, type(change));
        putField(target, Event.KV_FIELD_NUMBER, change.keyValue());
        var before = change.previous();
        if (previous && before != null) {
            putField(target, Event.PREV_KV_FIELD_NUMBER, before);
        }
    }

    private static int type(KeyChange change) {
        return change.isDelete() ? EventType.DELETE_VALUE : EventType.PUT_VALUE;
    }

    private static void putField(ByteBuffer target, int field, KeyValue keyValue) {
        WireFields.putLength(target, field, size(keyValue));
        put(target, keyValue);
    }
}
