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
        var answer = PutResponse.newBuilder().setHeader(header);
        var previous = result.previous();
        if (previous != null) {
            answer.setPrevKv(EtcdMessages.keyValue(previous));
        }
        return answer.build();
    }

    static DeleteRangeResponse delete(ResponseHeader header, DeleteResult result) {
        var answer =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deleted());
        result.previous().forEach(pair -> answer.addPrevKvs(EtcdMessages.keyValue(pair)));
        return answer.build();
    }

    static RangeResponse range(ResponseHeader header, RangeResult result) {
        var answer =
                RangeResponse.newBuilder()
                        .setHeader(header)
                        .setMore(result.more())
                        .setCount(result.count());
        result.keyValues().forEach(pair -> answer.addKvs(EtcdMessages.keyValue(pair)));
        return answer.build();
    }

    static TxnResponse txn(ResponseHeader header, TxnResult result) {
        var answer = TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
        result.results().forEach(inner -> answer.addResponses(operation(inner)));
        return answer.build();
    }

    private static ResponseOp operation(KvResult result) {
        var revision = ResponseHeader.newBuilder().setRevision(result.revision()).build();
        var answer = ResponseOp.newBuilder();
        switch (result) {
            case PutResult put -> answer.setResponsePut(put(revision, put));
            case DeleteResult delete -> answer.setResponseDeleteRange(delete(revision, delete));
            case RangeResult range -> answer.setResponseRange(range(revision, range));
            case TxnResult txn ->
                    answer.setResponseTxn(txn(ResponseHeader.getDefaultInstance(), txn));
            case AuthResult _, CompactResult _, LeaseResult _, SettingResult _, Rejected _ ->
                    throw new IllegalStateException(
                            "not a result of a transaction operation: " + result);
        }
        return answer.build();
    }
}
