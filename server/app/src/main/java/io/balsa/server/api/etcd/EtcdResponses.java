package io.balsa.server.api.etcd;

import static io.balsa.wire.etcd.KeyValue.CREATE_REVISION_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.KEY_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.LEASE_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.MOD_REVISION_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.VALUE_FIELD_NUMBER;
import static io.balsa.wire.etcd.KeyValue.VERSION_FIELD_NUMBER;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.port.large.LazyMessage.WireFields;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;

import java.nio.ByteBuffer;

/// Converts the store's results into etcd's responses.
final class EtcdResponses {
    private EtcdResponses() {}

    static PutResponse put(ResponseHeader header, PutResult result) {
        var response = PutResponse.newBuilder().setHeader(header);
        var previous = result.previous();
        if (previous != null) {
            response.setPrevKv(EtcdMessages.keyValue(previous));
        }
        return response.build();
    }

    static DeleteRangeResponse delete(ResponseHeader header, DeleteResult result) {
        var response =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deleted());
        result.previous().forEach(keyValue -> response.addPrevKvs(EtcdMessages.keyValue(keyValue)));
        return response.build();
    }

    static RangeResponse range(ResponseHeader header, RangeResult result) {
        var response =
                RangeResponse.newBuilder()
                        .setHeader(header)
                        .setMore(result.more())
                        .setCount(result.count());
        result.keyValues().forEach(keyValue -> response.addKvs(EtcdMessages.keyValue(keyValue)));
        return response.build();
    }

    static TxnResponse txn(ResponseHeader header, TxnResult result) {
        var response = TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
        result.results().forEach(inner -> response.addResponses(operation(inner)));
        return response.build();
    }

    private static ResponseOp operation(KvResult result) {
        var revision = ResponseHeader.newBuilder().setRevision(result.revision()).build();
        var response = ResponseOp.newBuilder();
        switch (result) {
            case PutResult put -> response.setResponsePut(put(revision, put));
            case DeleteResult delete -> response.setResponseDeleteRange(delete(revision, delete));
            case RangeResult range -> response.setResponseRange(range(revision, range));
            case TxnResult txn ->
                    response.setResponseTxn(txn(ResponseHeader.getDefaultInstance(), txn));
            case AuthResult _, CompactResult _, LeaseResult _, SettingResult _, Rejected _ ->
                    throw new IllegalStateException(
                            "not a result of a transaction operation: " + result);
        }
        return response.build();
    }

    /// Encodes key-values and events to the same bytes as their protobuf messages, without building
    /// them. A size needs no value, and a value is copied from the store into the target directly.
    static final class KeyValueEncoding {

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
                    + (before == null
                            ? 0
                            : WireFields.size(Event.PREV_KV_FIELD_NUMBER, size(before)));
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
}
