package io.balsa.server.api.etcd;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.OfValue;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.Sort;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.raft.Consistency;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.Status;
import io.grpc.StatusException;

import java.util.ArrayList;
import java.util.List;

/// Converts etcd requests, and rejects those that the store does not support.
final class EtcdRequests {
    /// Protobuf's parser has a lower limit. This one bounds our own recursion regardless.
    private static final int DEPTH_MAX = 32;

    private EtcdRequests() {}

    static RangeQuery range(RangeRequest request) throws StatusException {
        var filter =
                new RevisionFilter(
                        new Span(request.getMinModRevision(), request.getMaxModRevision()),
                        new Span(request.getMinCreateRevision(), request.getMaxCreateRevision()));
        return new RangeQuery(
                keys(request.getKey(), request.getRangeEnd()),
                request.getRevision(),
                filter.equals(RevisionFilter.NONE) ? RevisionFilter.NONE : filter,
                new Sort(sortBy(request), order(request)),
                request.getLimit(),
                projection(request));
    }

    /// A range that is streamed in chunks. Like etcd, accepts any sort target if no order is given.
    static RangeQuery stream(RangeRequest request) throws StatusException {
        var query = range(request);
        var sort = query.sort();
        if (sort.order() != Order.NONE && !sort.equals(new Sort(SortBy.KEY, Order.ASCENDING))) {
            throw EtcdErrors.STREAM_ORDER.asException();
        }
        if (!query.filter().equals(RevisionFilter.NONE)) {
            throw EtcdErrors.STREAM_FILTER.asException();
        }
        // Without an order, each chunk would be cut before it is sorted.
        return query.sorted(sort.by(), Order.ASCENDING);
    }

    static Consistency consistency(RangeRequest request) {
        return request.getSerializable() ? Consistency.LOCAL : Consistency.LINEARIZABLE;
    }

    static Operation put(PutRequest request) throws StatusException {
        var key = key(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw EtcdErrors.VALUE_PROVIDED.asException();
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw EtcdErrors.LEASE_PROVIDED.asException();
        }
        var value = request.getIgnoreValue() ? null : value(request.getValue());
        var lease = request.getIgnoreLease() ? null : request.getLease();
        return new Put(key, value, lease, request.getPrevKv());
    }

    private static Bytes value(ByteString value) {
        return Bytes.sharing(value.asReadOnlyByteBuffer(), value.size());
    }

    static Operation delete(DeleteRangeRequest request) throws StatusException {
        return new DeleteRange(keys(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    static Txn txn(TxnRequest request) throws StatusException {
        return txn(request, 1);
    }

    /// Linearizable, unless all operations are reads that may be stale.
    static Consistency consistency(TxnRequest request) {
        var operations = new ArrayList<>(request.getSuccessList());
        operations.addAll(request.getFailureList());
        var mayBeStale =
                operations.stream()
                        .allMatch(operation -> operation.getRequestRange().getSerializable());
        return mayBeStale && !operations.isEmpty() ? Consistency.LOCAL : Consistency.LINEARIZABLE;
    }

    private static Txn txn(TxnRequest request, int depth) throws StatusException {
        if (depth > DEPTH_MAX) {
            throw EtcdErrors.of(Problem.TOO_DEEP).asException();
        }
        return new Txn(
                EtcdCompares.of(request.getCompareList()),
                operations(request.getSuccessList(), depth),
                operations(request.getFailureList(), depth));
    }

    private static List<Operation> operations(List<RequestOp> requests, int depth)
            throws StatusException {
        var operations = new ArrayList<Operation>(requests.size());
        for (var each : requests) {
            operations.add(
                    switch (each.getRequestCase()) {
                        case REQUEST_RANGE -> range(each.getRequestRange());
                        case REQUEST_PUT -> put(each.getRequestPut());
                        case REQUEST_DELETE_RANGE -> delete(each.getRequestDeleteRange());
                        case REQUEST_TXN -> txn(each.getRequestTxn(), depth + 1);
                        case REQUEST_NOT_SET -> throw EtcdErrors.EMPTY_OPERATION.asException();
                    });
        }
        return operations;
    }

    static KeyRange keys(ByteString key, ByteString end) throws StatusException {
        return new KeyRange(key(key), bytes(end));
    }

    /// If several things are wrong with a request, this reports the same one as etcd.
    private static Bytes key(ByteString key) throws StatusException {
        if (key.isEmpty()) {
            throw EtcdErrors.KEY_NOT_PROVIDED.asException();
        }
        return bytes(key);
    }

    private static SortBy sortBy(RangeRequest request) throws StatusException {
        return switch (request.getSortTarget()) {
            case KEY -> SortBy.KEY;
            case VERSION -> SortBy.VERSION;
            case CREATE -> SortBy.CREATE_REVISION;
            case MOD -> SortBy.MOD_REVISION;
            case VALUE -> SortBy.VALUE;
            case UNRECOGNIZED -> throw EtcdErrors.INVALID_SORT.asException();
        };
    }

    private static Order order(RangeRequest request) throws StatusException {
        return switch (request.getSortOrder()) {
            case NONE -> Order.NONE;
            case ASCEND -> Order.ASCENDING;
            case DESCEND -> Order.DESCENDING;
            case UNRECOGNIZED -> throw EtcdErrors.INVALID_SORT.asException();
        };
    }

    private static Projection projection(RangeRequest request) {
        if (request.getCountOnly()) {
            return Projection.COUNT;
        }
        return request.getKeysOnly() ? Projection.KEYS : Projection.KEY_VALUES;
    }

    /// Converts the compares of a transaction.
    static final class EtcdCompares {
        private EtcdCompares() {}

        static List<Compare> of(List<io.balsa.wire.etcd.Compare> requests) throws StatusException {
            var compares = new ArrayList<Compare>(requests.size());
            for (var request : requests) {
                compares.add(of(request));
            }
            return compares;
        }

        private static Compare of(io.balsa.wire.etcd.Compare request) throws StatusException {
            var keys = EtcdRequests.keys(request.getKey(), request.getRangeEnd());
            var relation = relation(request);
            return switch (request.getTarget()) {
                case VALUE -> new OfValue(keys, relation, bytes(request.getValue()));
                case VERSION ->
                        new OfNumber(keys, Attribute.VERSION, relation, request.getVersion());
                case CREATE ->
                        new OfNumber(
                                keys,
                                Attribute.CREATE_REVISION,
                                relation,
                                request.getCreateRevision());
                case MOD ->
                        new OfNumber(
                                keys, Attribute.MOD_REVISION, relation, request.getModRevision());
                case LEASE -> new OfNumber(keys, Attribute.LEASE, relation, request.getLease());
                case UNRECOGNIZED -> throw unknown("compare target");
            };
        }

        private static Relation relation(io.balsa.wire.etcd.Compare request)
                throws StatusException {
            return switch (request.getResult()) {
                case EQUAL -> Relation.EQUAL;
                case GREATER -> Relation.GREATER;
                case LESS -> Relation.LESS;
                case NOT_EQUAL -> Relation.NOT_EQUAL;
                case UNRECOGNIZED -> throw unknown("compare result");
            };
        }

        private static StatusException unknown(String what) {
            return Status.INVALID_ARGUMENT.withDescription("balsa: unknown " + what).asException();
        }
    }
}
