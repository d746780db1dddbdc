package io.balsa.server.api.etcd;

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
import io.balsa.server.service.codec.EtcdMessages;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;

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
}
