package io.balsa.simulator.workload.keys;

import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.v1.Consistency;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;

/// Translates between etcd's messages and those of `balsa.v1.KVService`, so that one model judges
/// both APIs.
final class V1Messages {
    private V1Messages() {}

    /// The service has no ranges and no transactions.
    static boolean canExpress(RequestOp request) {
        return !request.hasRequestTxn() && request.getRequestRange().getRangeEnd().isEmpty();
    }

    static ExecuteRequest request(RequestOp request) {
        var execute = ExecuteRequest.newBuilder();
        if (request.hasRequestPut()) {
            var put = request.getRequestPut();
            execute.getPutBuilder()
                    .setKey(put.getKey())
                    .setValue(put.getValue())
                    .setPrevious(put.getPrevKv());
        } else if (request.hasRequestDeleteRange()) {
            var delete = request.getRequestDeleteRange();
            execute.getDeleteBuilder()
                    .setKey(delete.getKey())
                    .setEnd(delete.getRangeEnd())
                    .setPrevious(delete.getPrevKv());
        } else {
            var get = request.getRequestRange();
            execute.getGetBuilder()
                    .setKey(get.getKey())
                    .setRevision(get.getRevision())
                    .setConsistency(
                            get.getSerializable()
                                    ? Consistency.CONSISTENCY_LOCAL
                                    : Consistency.CONSISTENCY_LINEARIZABLE);
        }
        return execute.build();
    }

    static ResponseOp response(ExecuteResponse executed) {
        var response = ResponseOp.newBuilder();
        if (executed.hasPut()) {
            var put = response.getResponsePutBuilder();
            if (executed.getPut().hasPrevious()) {
                put.setPrevKv(keyValue(executed.getPut().getPrevious()));
            }
        } else if (executed.hasDelete()) {
            var delete =
                    response.getResponseDeleteRangeBuilder()
                            .setDeleted(executed.getDelete().getDeleted());
            executed.getDelete()
                    .getPreviousList()
                    .forEach(each -> delete.addPrevKvs(keyValue(each)));
        } else {
            var range = response.getResponseRangeBuilder();
            if (executed.getGet().hasKv()) {
                range.setCount(1).addKvs(keyValue(executed.getGet().getKv()));
            }
        }
        return response.build();
    }

    private static KeyValue keyValue(io.balsa.wire.v1.KeyValue keyValue) {
        return KeyValue.newBuilder()
                .setKey(keyValue.getKey())
                .setValue(keyValue.getValue())
                .setCreateRevision(keyValue.getCreateRevision())
                .setModRevision(keyValue.getModRevision())
                .setVersion(keyValue.getVersion())
                .setLease(keyValue.getLease())
                .build();
    }
}
