package io.balsa.client;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.ExactlyOnceWriter;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.watch.ChangePublisher;
import io.balsa.client.watch.Watch;
import io.balsa.client.watch.WatchMultiplexer;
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
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/// Asynchronous key-value operations. Thread-safe. Every future completes within the timeout, with
/// the response or a [CallFailure], on a thread that may block.
///
/// Balsa applies each write exactly once, however often it is retried. With etcd, a write is
/// retried only if it was definitely not applied. Cancelling a future does not cancel the write.
public final class AsyncKeys {
    private final CallContext callContext;
    private final ExactlyOnceWriter writer;
    private final WatchMultiplexer watches;
    private final Duration time;

    AsyncKeys(
            CallContext callContext,
            ExactlyOnceWriter writer,
            WatchMultiplexer watches,
            Duration time) {
        this.callContext = callContext;
        this.writer = writer;
        this.watches = watches;
        this.time = time;
    }

    /// A copy with a different timeout per call.
    public AsyncKeys withTimeout(Duration timeout) {
        return new AsyncKeys(callContext, writer, watches, timeout);
    }

    /// Writes a key without a lease.
    public CompletableFuture<KvResponse.Put> put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    /// Writes a key without a lease.
    public CompletableFuture<KvResponse.Put> put(Bytes key, Bytes value) {
        return put(key, value, 0);
    }

    /// Writes a key and attaches it to a lease.
    ///
    /// @param lease the lease id, 0 for none. Fails with [FailureReason#NOT_FOUND] if the lease
    ///   does not exist
    public CompletableFuture<KvResponse.Put> put(Bytes key, Bytes value, long lease) {
        return put(putRequest(key, value).setLease(lease));
    }

    /// Writes a key without a lease, and returns the previous key-value.
    public CompletableFuture<KvResponse.PutWithPrevious> getAndPut(String key, String value) {
        return getAndPut(Bytes.of(key), Bytes.of(value), 0);
    }

    /// Like [#put(Bytes, Bytes, long)], and returns the previous key-value (etcd's `prev_kv`). It
    /// also requires read permission, and fails if the previous value is lost.
    public CompletableFuture<KvResponse.PutWithPrevious> getAndPut(
            Bytes key, Bytes value, long lease) {
        var put = putRequest(key, value).setLease(lease).setPrevKv(true);
        return write(KVGrpc.getPutMethod(), put.build()).thenApply(KvResponse.PutWithPrevious::of);
    }

    private static PutRequest.Builder putRequest(Bytes key, Bytes value) {
        return PutRequest.newBuilder().setKey(key.toProto()).setValue(value.toProto());
    }

    /// Updates an existing key and keeps its lease.
    public CompletableFuture<KvResponse.Put> putKeepingLease(Bytes key, Bytes value) {
        return put(putRequest(key, value).setIgnoreLease(true));
    }

    private CompletableFuture<KvResponse.Put> put(PutRequest.Builder put) {
        return write(KVGrpc.getPutMethod(), put.build())
                .thenApply(
                        response -> new KvResponse.Put(KvResponse.Origin.of(response.getHeader())));
    }

    /// Deletes all keys in a range.
    public CompletableFuture<KvResponse.Deleted> delete(KeyRange keys) {
        var delete =
                DeleteRangeRequest.newBuilder()
                        .setKey(keys.first().toProto())
                        .setRangeEnd(keys.end().toProto());
        return write(KVGrpc.getDeleteRangeMethod(), delete.build())
                .thenApply(response ->
                        KvResponse.Deleted.of(
                                response, KvResponse.Origin.of(response.getHeader())));
    }

    /// Executes a transaction atomically.
    public CompletableFuture<KvResponse.Committed> commit(Transaction transaction) {
        var request = transaction.toProto();
        var response =
                transaction.isReadOnly()
                        ? read(KVGrpc.getTxnMethod(), request, Consistency.LINEARIZABLE)
                        : write(KVGrpc.getTxnMethod(), request);
        return response.thenApply(
                done -> KvResponse.Committed.of(done, KvResponse.Origin.of(done.getHeader())));
    }

    /// Reads a key linearizably. Use [#range] for other consistency levels.
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return get(Bytes.of(key));
    }

    /// Reads a key linearizably.
    public CompletableFuture<Optional<KeyValue>> get(Bytes key) {
        return range(RangeQuery.of(KeyRange.of(key))).thenApply(KvResponse.Page::first);
    }

    /// Reads a range at one revision.
    public CompletableFuture<KvResponse.Page> range(RangeQuery query) {
        return read(KVGrpc.getRangeMethod(), query.toProto(), query.consistency())
                .thenApply(response ->
                        KvResponse.Page.of(response, KvResponse.Origin.of(response.getHeader())));
    }

    /// Reads the changes of a key since the last compaction, newest first. Not available with etcd.
    ///
    /// @param limit the maximum number of changes; 0 for the server's limit of 1,000
    public CompletableFuture<KvResponse.History> history(
            Bytes key, int limit, Consistency consistency) {
        var history =
                History.newBuilder()
                        .setKey(key.toProto())
                        .setLimit(limit)
                        .setConsistency(consistency.toProto());
        var request = ExecuteRequest.newBuilder().setHistory(history).build();
        return read(KVServiceGrpc.getExecuteMethod(), request, consistency)
                .thenApply(response -> {
                    var result = response.getHistory();
                    return new KvResponse.History(
                            new KvResponse.Origin(
                                    response.getMemberId(),
                                    response.getTerm(),
                                    response.getRevision()),
                            result.getChangesList().stream().map(KeyValue::of).toList(),
                            result.getMore());
                });
    }

    /// Discards all revisions before `revision`, which becomes the oldest that can be read.
    /// Succeeds if they are already compacted.
    public CompletableFuture<KvResponse.Compacted> compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).build();
        return callContext
                .call(
                        CallRequest.anyMember(
                                KVGrpc.getCompactMethod(), request, RetryPolicy.IDEMPOTENT),
                        time)
                .thenApply(response -> KvResponse.Origin.of(response.getHeader()))
                .exceptionallyCompose(thrown ->
                        FailureCauses.isCall(thrown, FailureReason.COMPACTED)
                                ? range(RangeQuery.of(KeyRange.ALL).with(RangeQuery.Content.COUNT))
                                        .thenApply(KvResponse.Page::origin)
                                : CompletableFuture.failedFuture(thrown))
                .thenApply(KvResponse.Compacted::new);
    }

    /// Delivers each change exactly once and in order, until the watch is closed. Periodic progress
    /// notifications, without changes, report the revision that the watch has reached. A watch
    /// without a start revision first delivers one with the revision at which it starts.
    ///
    /// @param listener may block, which delays the later changes of this watch only. If it throws,
    ///   the failure is logged and delivery goes on
    public KeyWatch watch(WatchQuery query, Consumer<KeyChanges> listener) {
        return watch(query, listener, Runnable::run);
    }

    /// Like [#watch(WatchQuery, Consumer)], with a listener that runs on an executor, one call at a
    /// time. If the executor rejects a task, the watch ends with that failure.
    public KeyWatch watch(WatchQuery query, Consumer<KeyChanges> listener, Executor executor) {
        return new KeyWatch(start(query, listener, executor, Long.MAX_VALUE, 0));
    }

    /// Watches the changes after a read, and fails if the cluster has lost its revision since.
    KeyWatch watchAfter(KeyRange range, long revision, Consumer<KeyChanges> listener) {
        var query = WatchQuery.of(range).from(revision + 1);
        return new KeyWatch(start(query, listener, Runnable::run, Long.MAX_VALUE, revision));
    }

    private Watch start(
            WatchQuery query,
            Consumer<KeyChanges> listener,
            Executor executor,
            long demand,
            long seen) {
        return watches.watch(
                query.toProto(),
                response -> listener.accept(KeyChanges.of(response)),
                executor,
                demand,
                seen);
    }

    /// Like [#watch], with backpressure. Each subscriber has its own watch, which closes when the
    /// subscription is cancelled.
    public Flow.Publisher<KeyChanges> changes(WatchQuery query) {
        return new ChangePublisher(listener -> start(query, listener, Runnable::run, 0, 0));
    }

    /// Lists and watches a range: delivers a snapshot of its keys, and then every change, until it
    /// is closed.
    ///
    /// @return completes when the listener has received the first snapshot
    public CompletableFuture<KeyFollower> follow(KeyRange range, KeyFollower.Listener listener) {
        return KeyFollower.start(this, callContext, range, listener);
    }

    private <Q, A> CompletableFuture<A> write(MethodDescriptor<Q, A> method, Q request) {
        return writer.write(method, request, time);
    }

    private <Q, A> CompletableFuture<A> read(
            MethodDescriptor<Q, A> method, Q request, Consistency consistency) {
        return callContext.call(
                new CallRequest<>(method, request, consistency.target(), RetryPolicy.READ), time);
    }
}
