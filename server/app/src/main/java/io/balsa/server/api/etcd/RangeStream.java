package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.node.Consistency;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.store.StoreResult;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.ResponseHeader;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/// Streams a range in chunks, all at one revision. Each chunk is read when the client is ready for
/// it, so neither side holds more than one in memory.
final class RangeStream {
    private static final int FIRST_KEYS = 10;

    /// The target chunk size, to which the number of keys per chunk adapts.
    private static final long PIECE_BYTES = 1 << 20;

    private final BiFunction<RangeQuery, Consistency, CompletableFuture<StoreResult>> reads;
    private final ResponseHeaders headers;
    private final ServerStream<RangeStreamResponse> client;

    // Guarded by this: the client may become ready, or disconnect, while a chunk is being read.
    private RangeQuery rest;
    private long pieceKeys = FIRST_KEYS;
    private @Nullable StoreResult first;
    private boolean isReading;
    private boolean isOver;

    /// @param query in key order, without a filter
    RangeStream(
            BiFunction<RangeQuery, Consistency, CompletableFuture<StoreResult>> reads,
            ResponseHeaders headers,
            RangeQuery query,
            ServerStream<RangeStreamResponse> client) {
        this.reads = reads;
        this.headers = headers;
        this.rest = query;
        this.client = client;
    }

    void start(Consistency consistency) {
        client.onCancel(this::end);
        client.onReady(() -> readNext(Consistency.LOCAL));
        readNext(consistency);
    }

    private synchronized void end() {
        isOver = true;
    }

    /// After the first chunk, this member has applied the revision, so the rest can be read
    /// locally.
    private void readNext(Consistency consistency) {
        RangeQuery next;
        synchronized (this) {
            if (isOver || isReading || (first != null && !client.isReady())) {
                return;
            }
            isReading = true;
            next = rest.limited(rest.limit() > 0 ? Math.min(rest.limit(), pieceKeys) : pieceKeys);
        }
        var _ =
                reads.apply(next, consistency)
                        .whenComplete((answer, failure) ->
                                Thread.startVirtualThread(() -> {
                                    if (failure == null) {
                                        send(answer);
                                        readNext(Consistency.LOCAL);
                                    } else if (RequestFailure.problem(failure)
                                                    == Problem.RESPONSE_TOO_LARGE
                                            && shrink()) {
                                        readNext(consistency);
                                    } else {
                                        fail(failure);
                                    }
                                }));
    }

    /// Reduces the chunk size after the values have turned out much larger than before.
    ///
    /// @return false if a single key was too large
    private synchronized boolean shrink() {
        pieceKeys = Math.min(FIRST_KEYS, pieceKeys / 2);
        isReading = pieceKeys == 0;
        return !isReading;
    }

    private synchronized void fail(Throwable reason) {
        if (!isOver) {
            isOver = true;
            client.fail(reason);
        }
    }

    private synchronized void send(StoreResult answer) {
        isReading = false;
        if (isOver) {
            return;
        }
        var piece = (RangeResult) answer.result();
        if (first == null) {
            first = answer;
        }
        isOver = !piece.more() || piece.keyValues().size() == rest.limit();
        client.send(
                RangeStreamResponse.newBuilder()
                        .setRangeResponse(isOver ? last(first, piece) : pairs(piece))
                        .build());
        if (isOver) {
            client.complete();
        } else {
            goOnAfter(piece.keyValues(), first.result().revision());
        }
    }

    private RangeResponse last(StoreResult first, RangeResult piece) {
        var begun = (RangeResult) first.result();
        return EtcdResponses.range(
                headers.of(first.term(), begun.revision()),
                new RangeResult(begun.revision(), piece.keyValues(), piece.more(), begun.count()));
    }

    private static RangeResponse pairs(RangeResult piece) {
        return EtcdResponses.range(
                        ResponseHeader.getDefaultInstance(),
                        new RangeResult(0, piece.keyValues(), false, 0))
                .toBuilder()
                .clearHeader()
                .build();
    }

    private void goOnAfter(List<KeyValue> piece, long revision) {
        var last = piece.getLast().key();
        var next = Bytes.owning(Arrays.copyOf(last.array(), last.size() + 1));
        var limit = rest.limit() > 0 ? rest.limit() - piece.size() : 0;
        rest =
                new RangeQuery(
                        new KeyRange(next, rest.keys().end()),
                        rest.revision() > 0 ? rest.revision() : revision,
                        rest.filter(),
                        rest.sort(),
                        limit,
                        rest.projection());
        var bytes = piece.stream().mapToLong(it -> it.key().size() + it.value().size()).sum();
        if (bytes < PIECE_BYTES / 2) {
            pieceKeys *= 2;
        } else if (bytes > 2 * PIECE_BYTES) {
            pieceKeys = Math.max(1, pieceKeys / 2);
        }
    }
}
