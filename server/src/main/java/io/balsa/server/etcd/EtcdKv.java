package io.balsa.server.etcd;

import io.balsa.kv.store.KvResult;
import io.balsa.kv.store.KvResult.DeleteResult;
import io.balsa.kv.store.KvResult.PutResult;
import io.balsa.kv.store.KvResult.RangeResult;
import io.balsa.kv.store.KvResult.TxnResult;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.group.StoreAnswer;
import io.balsa.server.port.EventLoops;
import io.balsa.server.port.GrpcReplies;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.CompactionResponse;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/// etcd's key-value service. Clients can number their writes: see [SessionHeader].
public final class EtcdKv extends KVGrpc.KVImplBase {
    private final ReplicatedStore store;
    private final ResponseHeaders headers;

    public EtcdKv(ReplicatedStore store, ResponseHeaders headers) {
        this.store = store;
        this.headers = headers;
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        answer(
                client,
                () ->
                        store.read(
                                EtcdRequests.range(request),
                                EtcdRequests.consistency(request),
                                EventLoops.current()),
                (header, result) -> EtcdResponses.range(header, (RangeResult) result));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        answer(
                client,
                () -> store.write(EtcdRequests.put(request), SessionHeader.number()),
                (header, result) -> EtcdResponses.put(header, (PutResult) result));
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
        answer(
                client,
                () -> store.write(EtcdRequests.delete(request), SessionHeader.number()),
                (header, result) -> EtcdResponses.delete(header, (DeleteResult) result));
    }

    /// A transaction that can never write is a read.
    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
        answer(
                client,
                () -> {
                    var txn = EtcdRequests.txn(request);
                    return txn.isReadOnly()
                            ? store.read(txn, EtcdRequests.consistency(request))
                            : store.write(txn, SessionHeader.number());
                },
                (header, result) -> EtcdResponses.txn(header, (TxnResult) result));
    }

    /// Creates the answer from a result, which must have the type that `T` needs.
    private interface Form<T> {
        T of(ResponseHeader header, KvResult result);
    }

    /// The thread that applies commands sends small answers, so a put wakes up no other thread.
    private <T> void answer(
            StreamObserver<T> client, GrpcReplies.Question<StoreAnswer> question, Form<T> form) {
        EtcdErrors.REPLIES.answer(
                client,
                question,
                answer -> form.of(headers.of(answer), answer.result()),
                StoreAnswer::isSmall);
    }

    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> client) {
        try {
            var query = EtcdRequests.stream(request);
            new RangeStream(
                            store,
                            headers,
                            query,
                            (ServerCallStreamObserver<RangeStreamResponse>) client)
                    .start(EtcdRequests.consistency(request));
        } catch (StatusException refused) {
            client.onError(refused);
        }
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> client) {
        answer(
                client,
                () -> store.compact(request.getRevision(), request.getPhysical()),
                (header, _) -> CompactionResponse.newBuilder().setHeader(header).build());
    }
}
