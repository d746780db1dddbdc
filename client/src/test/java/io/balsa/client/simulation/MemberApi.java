package io.balsa.client.simulation;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.Sort;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.WorkLimits;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.testkit.simulation.SimulatedService.Member;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseRevokeResponse;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.GrantLeaseResponse;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// The part of a member's API that the recipes need: keys, transactions, leases, and sessions for
/// exactly-once writes.
///
/// @param random generates lease ids
record MemberApi(Member<KvResult> member, KvStore store, RandomGenerator random, PlantedBug bug) {
    private static final long SECOND_MILLIS = 1_000;

    /// Handles a request.
    ///
    /// @param once the idempotency key of a write
    CompletableFuture<Object> handle(
            MethodDescriptor<?, ?> method, Object request, @Nullable IdempotencyKey once) {
        if (method.equals(KVGrpc.getTxnMethod())) {
            return txn((TxnRequest) request, once).thenApply(result -> txn((TxnResult) result));
        } else if (method.equals(KVGrpc.getRangeMethod())) {
            return read(range((RangeRequest) request));
        } else if (method.equals(KVGrpc.getPutMethod())) {
            return propose(execute(put((PutRequest) request), once))
                    .thenApply(_ -> PutResponse.getDefaultInstance());
        } else if (method.equals(KVGrpc.getDeleteRangeMethod())) {
            var key = KeyRange.of(bytes(((DeleteRangeRequest) request).getKey()));
            return propose(execute(new Operation.DeleteRange(key, false), once))
                    .thenApply(_ -> DeleteRangeResponse.getDefaultInstance());
        } else if (method.equals(KVServiceGrpc.getExecuteMethod())) {
            var opening = ((ExecuteRequest) request).getIdempotencyKey();
            var nothing = new Operation.Txn(List.of(), List.of(), List.of());
            return propose(execute(nothing, opening))
                    .thenApply(_ -> ExecuteResponse.getDefaultInstance());
        } else if (method.equals(LeaseServiceGrpc.getGrantMethod())) {
            return grant((GrantLeaseRequest) request);
        } else if (method.equals(LeaseGrpc.getLeaseRevokeMethod())) {
            return propose(new RevokeLease(((LeaseRevokeRequest) request).getID()))
                    .thenApply(_ -> LeaseRevokeResponse.getDefaultInstance());
        } else if (method.equals(LeaseGrpc.getLeaseKeepAliveMethod())) {
            return renew(((LeaseKeepAliveRequest) request).getID());
        }
        throw new AssertionError("no recipe needs " + method.getFullMethodName());
    }

    /// Compacts up to the latest revision.
    void compact() {
        var _ = propose(new Command.Compact(store.revision()));
    }

    private CompletableFuture<Object> read(RangeQuery query) {
        var consistency =
                bug == PlantedBug.READS_ARE_LOCAL ? Consistency.LOCAL : Consistency.LINEARIZABLE;
        return member.node()
                .read(consistency, () -> (RangeResult) store.read(query))
                .thenApply(this::page);
    }

    private RangeResponse page(RangeResult range) {
        var page = RangeResponse.newBuilder().setHeader(header(range.revision()));
        range.keyValues().forEach(keyValue -> page.addKvs(keyValue(keyValue)));
        return page.setCount(range.count()).build();
    }

    private CompletableFuture<Object> grant(GrantLeaseRequest request) {
        var id = random.nextLong(1, Long.MAX_VALUE);
        return propose(new GrantLease(id, request.getTtlMillis()))
                .thenApply(result ->
                        GrantLeaseResponse.newBuilder()
                                .setId(id)
                                .setTtlMillis(ttl(result))
                                .build());
    }

    private CompletableFuture<Object> renew(long id) {
        return propose(new RenewLeases(List.of(id)))
                .thenApply(result -> {
                    var seconds = Math.max(ttl(result) / SECOND_MILLIS, ttl(result) > 0 ? 1 : 0);
                    return LeaseKeepAliveResponse.newBuilder().setID(id).setTTL(seconds).build();
                });
    }

    private static long ttl(KvResult result) {
        return ((LeaseResult) result).ttlMillis().getFirst();
    }

    private CompletableFuture<KvResult> txn(TxnRequest request, @Nullable IdempotencyKey once) {
        var steps = request.getSuccessList().stream().map(MemberApi::operation).toList();
        var conditions =
                request.getCompareList().stream()
                        .map(each ->
                                Compare.unchangedSince(bytes(each.getKey()), each.getModRevision()))
                        .toList();
        var txn = new Operation.Txn(conditions, steps, List.of());
        var ignoresSession = bug == PlantedBug.SESSIONS_ARE_IGNORED && !conditions.isEmpty();
        return txn.isReadOnly()
                ? member.node().read(Consistency.LINEARIZABLE, () -> store.read(txn))
                : propose(execute(txn, ignoresSession ? null : once));
    }

    private static Command execute(Operation operation, @Nullable IdempotencyKey once) {
        var serial =
                once == null
                        ? null
                        : new SessionSerial(
                                bytes(once.getClientId()),
                                once.getSerial(),
                                once.getOpens(),
                                once.getAcknowledgedBelow(),
                                once.getSeenRevision());
        return new Execute(operation, serial, WorkLimits.DEFAULT);
    }

    /// Fails if the store rejects the command.
    private CompletableFuture<KvResult> propose(Command command) {
        return member.node()
                .propose(CommandFormat.encode(command))
                .thenApply(applied -> {
                    if (applied.result() instanceof Rejected(_, var problem)) {
                        throw Status.NOT_FOUND
                                .withDescription("etcdserver: " + problem.message())
                                .asRuntimeException();
                    }
                    return applied.result();
                });
    }

    private static Operation operation(RequestOp step) {
        if (step.hasRequestRange()) {
            return range(step.getRequestRange());
        }
        return put(step.getRequestPut());
    }

    private static Operation put(PutRequest put) {
        return new Operation.Put(bytes(put.getKey()), bytes(put.getValue()), put.getLease(), false);
    }

    private static RangeQuery range(RangeRequest request) {
        var isSorted = request.getSortTarget() == RangeRequest.SortTarget.CREATE;
        return new RangeQuery(
                new KeyRange(bytes(request.getKey()), bytes(request.getRangeEnd())),
                0,
                new RevisionFilter(
                        Span.ANY,
                        new Span(request.getMinCreateRevision(), request.getMaxCreateRevision())),
                isSorted ? new Sort(SortBy.CREATE_REVISION, Order.DESCENDING) : Sort.NONE,
                request.getLimit(),
                Projection.KEY_VALUES);
    }

    private TxnResponse txn(TxnResult result) {
        var response = TxnResponse.newBuilder().setHeader(header(result.revision()));
        for (var each : result.results()) {
            var op = ResponseOp.newBuilder();
            if (each instanceof RangeResult range) {
                op.setResponseRange(page(range));
            } else {
                op.setResponsePut(PutResponse.getDefaultInstance());
            }
            response.addResponses(op);
        }
        return response.setSucceeded(result.succeeded()).build();
    }

    ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setMemberId(member.id().value())
                .setRevision(revision)
                .build();
    }

    static io.balsa.wire.etcd.KeyValue keyValue(KeyValue keyValue) {
        return io.balsa.wire.etcd.KeyValue.newBuilder()
                .setKey(ByteString.copyFrom(keyValue.key().array()))
                .setValue(ByteString.copyFrom(keyValue.value().array()))
                .setCreateRevision(keyValue.createRevision())
                .setModRevision(keyValue.modRevision())
                .setVersion(keyValue.version())
                .setLease(keyValue.lease())
                .build();
    }

    static Bytes bytes(ByteString string) {
        return Bytes.owning(string.toByteArray());
    }
}
