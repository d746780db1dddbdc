package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.server.net.large.LazyMessage;
import io.balsa.server.service.codec.EtcdMessages;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;

/// The same responses as [EtcdResponses], for results whose values are still on the disk.
final class LargeResponses {

    private LargeResponses() {}

    static LazyMessage range(ResponseHeader header, RangeResult result) {
        var head =
                RangeResponse.newBuilder()
                        .setHeader(header)
                        .setMore(result.more())
                        .setCount(result.count());
        return LazyMessage.of(
                head.build(),
                RangeResponse.KVS_FIELD_NUMBER,
                result.keyValues(),
                LargeResponses::keyValue);
    }

    static LazyMessage delete(ResponseHeader header, DeleteResult result) {
        var head = DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deleted());
        return LazyMessage.of(
                head.build(),
                DeleteRangeResponse.PREV_KVS_FIELD_NUMBER,
                result.previous(),
                LargeResponses::keyValue);
    }

    static LazyMessage txn(ResponseHeader header, TxnResult result) {
        var head = TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
        var operations = result.results().stream().map(LargeResponses::operation).toList();
        return LazyMessage.of(
                head.build(), TxnResponse.RESPONSES_FIELD_NUMBER, operations, same -> same);
    }

    private static LazyMessage put(ResponseHeader header, PutResult result) {
        var head = PutResponse.newBuilder().setHeader(header).build();
        var previous = result.previous();
        return previous == null
                ? LazyMessage.of(head)
                : LazyMessage.of(head, PutResponse.PREV_KV_FIELD_NUMBER, keyValue(previous));
    }

    private static LazyMessage operation(KvResult result) {
        var revision = ResponseHeader.newBuilder().setRevision(result.revision()).build();
        return switch (result) {
            case PutResult put ->
                    operation(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, put(revision, put));
            case DeleteResult delete ->
                    operation(
                            ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER,
                            delete(revision, delete));
            case RangeResult range ->
                    operation(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, range(revision, range));
            case TxnResult txn ->
                    operation(
                            ResponseOp.RESPONSE_TXN_FIELD_NUMBER,
                            txn(ResponseHeader.getDefaultInstance(), txn));
            default ->
                    throw new IllegalStateException(
                            "not a result of a transaction operation: " + result);
        };
    }

    private static LazyMessage operation(int field, LazyMessage response) {
        return LazyMessage.of(ResponseOp.getDefaultInstance(), field, response);
    }

    private static LazyMessage keyValue(KeyValue keyValue) {
        return new LazyMessage.Leaf(
                KeyValueEncoding.size(keyValue),
                () -> EtcdMessages.keyValue(keyValue),
                target -> KeyValueEncoding.put(target, keyValue));
    }
}
