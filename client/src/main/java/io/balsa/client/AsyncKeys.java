package io.balsa.client;

import com.google.protobuf.ByteString;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.Repeat;
import io.balsa.client.call.ExactlyOnceWriter;
import io.balsa.client.call.FailureCauses;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.MethodDescriptor;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/// Reads and writes keys. Every future completes within the deadline, with the answer or a
/// [CallFailure], on a thread that may block.
///
/// A group of Balsa applies each write once, however often it is sent. With etcd, a write is sent
/// again only if it was certainly not applied. Cancelling a future does not cancel the write.
public final class AsyncKeys {
    private final CallContext callContext;
    private final ExactlyOnceWriter writer;
    private final Duration time;

    AsyncKeys(CallContext callContext, ExactlyOnceWriter writer, Duration time) {
        this.callContext = callContext;
        this.writer = writer;
        this.time = time;
    }

    /// A copy with another deadline for each call.
    public AsyncKeys withTimeout(Duration deadline) {
        return new AsyncKeys(callContext, writer, deadline);
    }

    /// Writes a key that belongs to no lease. The answer contains the overwritten pair.
    public CompletableFuture<KvResponse.Put> put(String key, String value) {
        return put(KeyValue.utf8(key), KeyValue.utf8(value));
    }

    /// Writes a key that belongs to no lease. The answer contains the overwritten pair.
    public CompletableFuture<KvResponse.Put> put(ByteString key, ByteString value) {
        return put(key, value, 0);
    }

    /// Writes a key that is deleted when a lease ends.
    ///
    /// @param lease the id of the lease, 0 for none. If there is no such lease, the reason of the
    ///   failure is [FailureReason#NOT_FOUND]
    public CompletableFuture<KvResponse.Put> put(ByteString key, ByteString value, long lease) {
        return put(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease));
    }

    /// Writes a key that exists, and keeps its lease.
    public CompletableFuture<KvResponse.Put> putKeepingLease(ByteString key, ByteString value) {
        return put(PutRequest.newBuilder().setKey(key).setValue(value).setIgnoreLease(true));
    }

    private CompletableFuture<KvResponse.Put> put(PutRequest.Builder put) {
        return write(KVGrpc.getPutMethod(), put.setPrevKv(true).build())
                .thenApply(answer ->
                        KvResponse.Put.of(answer, KvResponse.Origin.of(answer.getHeader())));
    }

    /// Deletes all keys in a range.
    public CompletableFuture<KvResponse.Deleted> delete(KeyRange keys) {
        var delete = DeleteRangeRequest.newBuilder().setKey(keys.first()).setRangeEnd(keys.end());
        return write(KVGrpc.getDeleteRangeMethod(), delete.build())
                .thenApply(answer ->
                        KvResponse.Deleted.of(answer, KvResponse.Origin.of(answer.getHeader())));
    }

    /// Carries out several steps together, or none of them.
    public CompletableFuture<KvResponse.Committed> commit(Transaction transaction) {
        var request = transaction.onWire();
        var answer =
                transaction.isReadOnly()
                        ? read(KVGrpc.getTxnMethod(), request, Consistency.LINEARIZABLE)
                        : write(KVGrpc.getTxnMethod(), request);
        return answer.thenApply(
                done -> KvResponse.Committed.of(done, KvResponse.Origin.of(done.getHeader())));
    }

    /// Reads a key, linearizable. [#range] reads it in other ways.
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return get(KeyValue.utf8(key));
    }

    /// Reads a key, linearizable.
    public CompletableFuture<Optional<KeyValue>> get(ByteString key) {
        return range(RangeQuery.of(KeyRange.of(key))).thenApply(KvResponse.Page::first);
    }

    /// Reads a range at one revision.
    public CompletableFuture<KvResponse.Page> range(RangeQuery query) {
        return read(KVGrpc.getRangeMethod(), query.onWire(), query.consistency())
                .thenApply(answer ->
                        KvResponse.Page.of(answer, KvResponse.Origin.of(answer.getHeader())));
    }

    /// Reads the changes of a key since the last compaction, the latest first. Only Balsa has this.
    ///
    /// @param limit the largest number of changes in the answer; 0 for the member's own limit of
    ///   1,000
    public CompletableFuture<KvResponse.History> history(
            ByteString key, int limit, Consistency consistency) {
        var history =
                History.newBuilder()
                        .setKey(key)
                        .setLimit(limit)
                        .setConsistency(consistency.onWire());
        var request = ExecuteRequest.newBuilder().setHistory(history).build();
        return read(KVServiceGrpc.getExecuteMethod(), request, consistency)
                .thenApply(answer -> {
                    var result = answer.getHistory();
                    return new KvResponse.History(
                            new KvResponse.Origin(
                                    answer.getMemberId(), answer.getTerm(), answer.getRevision()),
                            result.getChangesList().stream().map(KeyValue::of).toList(),
                            result.getMore());
                });
    }

    /// Removes all revisions before `revision`, which becomes the first one that can be read. It is
    /// no error if they are gone already.
    public CompletableFuture<KvResponse.Compacted> compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).build();
        return callContext
                .call(
                        CallRequest.anyone(KVGrpc.getCompactMethod(), request, Repeat.PATIENTLY),
                        time)
                .thenApply(answer -> KvResponse.Origin.of(answer.getHeader()))
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.COMPACTED)
                                ? range(RangeQuery.of(KeyRange.ALL).with(RangeQuery.Content.COUNT))
                                        .thenApply(KvResponse.Page::origin)
                                : CompletableFuture.failedFuture(thrown))
                .thenApply(KvResponse.Compacted::new);
    }

    /// Passes on changes when they happen, each once and in order, until the watch is closed. From
    /// time to time there is one without changes, which tells up to which revision there were none.
    /// The first one of a watch that begins now has the revision at which it begins.
    ///
    /// @param listener may block; the next changes then wait
    public KeyWatch watch(WatchQuery query, Consumer<KeyChanges> listener) {
        return KeyWatch.start(callContext, query, listener);
    }

    /// The same changes for subscribers that say how many they want. Each subscriber has a watch of
    /// its own, which ends when it cancels.
    public Flow.Publisher<KeyChanges> changes(WatchQuery query) {
        return new ChangePublisher(this, query);
    }

    /// Shows the keys of a range as they are, and then every change, until it is closed.
    ///
    /// @return completes when the listener has the first copy
    public CompletableFuture<KeyFollower> follow(KeyRange range, KeyFollower.Listener listener) {
        return KeyFollower.start(this, callContext, range, listener);
    }

    private <Q, A> CompletableFuture<A> write(MethodDescriptor<Q, A> method, Q request) {
        return writer.write(method, request, time);
    }

    private <Q, A> CompletableFuture<A> read(
            MethodDescriptor<Q, A> method, Q request, Consistency consistency) {
        return callContext.call(
                new CallRequest<>(method, request, consistency.target(), Repeat.READ), time);
    }
}
