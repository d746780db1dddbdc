package io.balsa.simulator.property.keys;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A sequential model of etcd's KV API that shares no code with the store. It has no leases,
/// filters or sort orders, and its responses have no headers.
final class KvModel {
    private final NavigableMap<ByteString, KeyValue> keyValues =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());

    KvModel copy() {
        var copy = new KvModel();
        copy.keyValues.putAll(keyValues);
        return copy;
    }

    /// @param revision the one that its changes get
    ResponseOp execute(RequestOp request, long revision) {
        var response = ResponseOp.newBuilder();
        switch (request.getRequestCase()) {
            case REQUEST_RANGE -> response.setResponseRange(range(request.getRequestRange()));
            case REQUEST_PUT -> response.setResponsePut(put(request.getRequestPut(), revision));
            case REQUEST_DELETE_RANGE ->
                    response.setResponseDeleteRange(delete(request.getRequestDeleteRange()));
            case REQUEST_TXN -> response.setResponseTxn(txn(request.getRequestTxn(), revision));
            case REQUEST_NOT_SET -> throw new IllegalArgumentException("an empty request");
        }
        return response.build();
    }

    boolean hasSameKeyValues(KvModel other) {
        return keyValues.equals(other.keyValues);
    }

    private RangeResponse range(RangeRequest request) {
        var found = within(request.getKey(), request.getRangeEnd());
        var response = RangeResponse.newBuilder().setCount(found.size());
        if (!request.getCountOnly()) {
            var limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
            response.setMore(found.size() > limit);
            found.stream()
                    .limit(limit)
                    .map(each ->
                            request.getKeysOnly() ? each.toBuilder().clearValue().build() : each)
                    .forEach(response::addKvs);
        }
        return response.build();
    }

    private PutResponse put(PutRequest request, long revision) {
        var previous = keyValues.get(request.getKey());
        var next =
                previous == null
                        ? KeyValue.newBuilder().setKey(request.getKey()).setCreateRevision(revision)
                        : previous.toBuilder();
        next.setValue(request.getValue())
                .setModRevision(revision)
                .setVersion(next.getVersion() + 1);
        keyValues.put(request.getKey(), next.build());
        return previous != null && request.getPrevKv()
                ? PutResponse.newBuilder().setPrevKv(previous).build()
                : PutResponse.getDefaultInstance();
    }

    private DeleteRangeResponse delete(DeleteRangeRequest request) {
        var deleted = List.copyOf(within(request.getKey(), request.getRangeEnd()));
        deleted.forEach(each -> keyValues.remove(each.getKey()));
        return DeleteRangeResponse.newBuilder()
                .setDeleted(deleted.size())
                .addAllPrevKvs(request.getPrevKv() ? deleted : List.of())
                .build();
    }

    private TxnResponse txn(TxnRequest request, long revision) {
        var succeeds = request.getCompareList().stream().allMatch(this::holds);
        var response = TxnResponse.newBuilder().setSucceeded(succeeds);
        for (var step : succeeds ? request.getSuccessList() : request.getFailureList()) {
            response.addResponses(execute(step, revision));
        }
        return response.build();
    }

    private boolean holds(Compare compare) {
        var actual = keyValues.getOrDefault(compare.getKey(), KeyValue.getDefaultInstance());
        var difference =
                switch (compare.getTarget()) {
                    case VERSION -> actual.getVersion() - compare.getVersion();
                    case CREATE -> actual.getCreateRevision() - compare.getCreateRevision();
                    case MOD -> actual.getModRevision() - compare.getModRevision();
                    default -> throw new IllegalArgumentException("not modelled: " + compare);
                };
        return switch (compare.getResult()) {
            case EQUAL -> difference == 0;
            case GREATER -> difference > 0;
            case LESS -> difference < 0;
            default -> difference != 0;
        };
    }

    private Collection<KeyValue> within(ByteString key, ByteString end) {
        return keyValues.subMap(key, true, end.isEmpty() ? key : end, end.isEmpty()).values();
    }
}
