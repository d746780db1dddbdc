package io.balsa.server.api.etcd;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.ResponseHeader;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Streams a range in chunks, all at one revision. Each chunk is read when the client is ready for
/// it, so neither side holds more than one in memory.
///
/// In key order, a chunk is read from behind the last key. In any other order there is no such
/// position, so the range is sorted again, and the keys that were sent are skipped.
final class RangeStream {
    private static final int FIRST_KEYS = 10;

    /// The target chunk size, to which the number of keys per chunk adapts.
    private static final long CHUNK_BYTES = 512 << 10;

    private final StoreRequests requests;
    private final Call call;
    private final ResponseHeaders headers;
    private final ServerStream<RangeStreamResponse> client;

    // Guarded by this: the client may become ready, or disconnect, while a chunk is being read.
    private RangeQuery rest;

    /// How many keys at the start of `rest` were sent.
    private int sentKeys;

    private long chunkKeys = FIRST_KEYS;

    /// The first chunk, without its key-values.
    private @Nullable StoreResult first;

    private boolean isReading;
    private boolean isDone;

    /// @param query in ascending order, without a filter
    RangeStream(
            StoreRequests requests,
            Call call,
            ResponseHeaders headers,
            RangeQuery query,
            ServerStream<RangeStreamResponse> client) {
        this.requests = requests;
        this.call = call;
        this.headers = headers;
        this.rest = query;
        this.client = client;
    }

    void start(Consistency consistency) {
        client.onCancel(this::end);
        client.onReady(() -> readNext(consistency));
        readNext(consistency);
    }

    private synchronized void end() {
        isDone = true;
    }

    /// After the first chunk, this member has applied the revision, so the rest can be read
    /// locally.
    private void readNext(Consistency ofFirst) {
        Consistency consistency;
        RangeQuery next;
        int skipped;
        synchronized (this) {
            if (isDone || isReading || (first != null && !client.isReady())) {
                return;
            }
            isReading = true;
            consistency = first == null ? ofFirst : Consistency.LOCAL;
            skipped = sentKeys;
            var end = skipped + chunkKeys;
            next = rest.limited(rest.limit() > 0 ? Math.min(rest.limit(), end) : end);
        }
        var _ =
                call.run(requests.read(next, consistency).map(reply -> loadChunk(reply, skipped)))
                        .whenComplete((reply, failure) ->
                                call.runtime()
                                        .background()
                                        .execute(() -> {
                                            if (failure == null) {
                                                send(reply);
                                                readNext(ofFirst);
                                            } else {
                                                fail(failure);
                                            }
                                        }));
    }

    /// Loads the values of a chunk. If they have turned out much larger than before, the rest is
    /// left for the next chunk.
    private static StoreResult loadChunk(StoreResult reply, int skipped) {
        var all = (RangeResult) reply.result();
        var unsent = all.keyValues().subList(skipped, all.keyValues().size());
        var chunk = new ArrayList<KeyValue>();
        var bytes = 0L;
        while (chunk.size() < unsent.size() && bytes <= 2 * CHUNK_BYTES) {
            chunk.add(unsent.get(chunk.size()).loaded());
            bytes += chunk.getLast().bytes();
        }
        var more = all.more() || chunk.size() < unsent.size();
        return new StoreResult(
                reply.at(), new RangeResult(all.revision(), chunk, more, all.count()));
    }

    private synchronized void fail(Throwable reason) {
        if (!isDone) {
            isDone = true;
            client.fail(reason);
        }
    }

    private synchronized void send(StoreResult reply) {
        isReading = false;
        if (isDone) {
            return;
        }
        var chunk = (RangeResult) reply.result();
        if (first == null) {
            var counted = new RangeResult(chunk.revision(), List.of(), false, chunk.count());
            first = new StoreResult(reply.at(), counted);
        }
        isDone = !chunk.more() || sentKeys + chunk.keyValues().size() == rest.limit();
        client.send(
                RangeStreamResponse.newBuilder()
                        .setRangeResponse(isDone ? last(first, chunk) : keyValues(chunk))
                        .build());
        if (isDone) {
            client.complete();
        } else {
            continueAfter(chunk.keyValues(), first.result().revision());
        }
    }

    private RangeResponse last(StoreResult first, RangeResult chunk) {
        var begun = (RangeResult) first.result();
        return EtcdResponses.range(
                headers.of(first.term(), begun.revision()),
                new RangeResult(begun.revision(), chunk.keyValues(), chunk.more(), begun.count()));
    }

    private static RangeResponse keyValues(RangeResult chunk) {
        return EtcdResponses.range(
                        ResponseHeader.getDefaultInstance(),
                        new RangeResult(0, chunk.keyValues(), false, 0))
                .toBuilder()
                .clearHeader()
                .build();
    }

    private void continueAfter(List<KeyValue> chunk, long revision) {
        rest = rest.at(rest.revision() > 0 ? rest.revision() : revision);
        if (rest.sort().by() == SortBy.KEY) {
            rest = restAfter(chunk);
        } else {
            sentKeys += chunk.size();
        }
        var bytes = chunk.stream().mapToLong(KeyValue::bytes).sum();
        if (bytes < CHUNK_BYTES / 2) {
            chunkKeys *= 2;
        } else if (bytes > 2 * CHUNK_BYTES) {
            chunkKeys = Math.max(1, chunk.size() / 2);
        }
    }

    private RangeQuery restAfter(List<KeyValue> chunk) {
        var last = chunk.getLast().key();
        var next = Bytes.owning(Arrays.copyOf(last.array(), last.size() + 1));
        return new RangeQuery(
                new KeyRange(next, rest.keys().end()),
                rest.revision(),
                rest.filter(),
                rest.sort(),
                rest.limit() > 0 ? rest.limit() - chunk.size() : 0,
                rest.projection());
    }
}
