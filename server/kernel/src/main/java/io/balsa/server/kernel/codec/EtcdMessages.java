package io.balsa.server.kernel.codec;

import static io.balsa.server.kernel.codec.ByteStrings.string;

import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.model.KeyValue;

/// Converts the store's values to the protobuf messages that etcd's API and snapshot format share.
public final class EtcdMessages {
    private EtcdMessages() {}

    public static io.balsa.wire.etcd.Permission permission(Permission permission) {
        return io.balsa.wire.etcd.Permission.newBuilder()
                .setPermTypeValue(Permission.KINDS.indexOf(permission.access()))
                .setKey(string(permission.keys().key()))
                .setRangeEnd(string(permission.keys().end()))
                .build();
    }

    public static io.balsa.wire.etcd.KeyValue keyValue(KeyValue keyValue) {
        return io.balsa.wire.etcd.KeyValue.newBuilder()
                .setKey(string(keyValue.key()))
                .setCreateRevision(keyValue.createRevision())
                .setModRevision(keyValue.modRevision())
                .setVersion(keyValue.version())
                .setValue(string(keyValue.value()))
                .setLease(keyValue.lease())
                .build();
    }
}
