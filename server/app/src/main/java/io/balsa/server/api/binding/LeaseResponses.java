package io.balsa.server.api.binding;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.lease.LeaseRequests.Found;
import io.balsa.server.kernel.lease.LeaseRequests.Status;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.port.large.LazyMessage;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The responses of one API with the status of a lease, which may have any number of keys.
///
/// @param <A> the response type
/// @param large adds keys to a response that has none, with [#withKeys]
public record LeaseResponses<A>(
        Function<Found<@Nullable Status>, A> whole,
        BiFunction<A, List<KeyValue>, LazyMessage> large) {

    public Request<Response<A>> status(LeaseRequests leases, long id, boolean withKeys) {
        Request<Found<@Nullable Status>> first = leases.status(id, withKeys);
        var keys = leases.keys(id);
        return first.withAction(call ->
                first.action()
                        .execute(call)
                        .thenCompose(
                                (Found<@Nullable Status> found) -> respond(call, found, keys)));
    }

    private CompletableFuture<Response<A>> respond(
            Call call, Found<@Nullable Status> found, Request<StoreResult> keys) {
        var lease = found.value();
        if (lease == null || lease.isSmall()) {
            return completedFuture(new Response.Whole<>(whole.apply(found)));
        }
        return call.run(all(keys, found.term(), found.revision(), lease.withKeys(List.of())));
    }

    private Request<Response<A>> all(
            Request<StoreResult> read, long term, long revision, Status lease) {
        Function<List<Bytes>, A> response =
                keys ->
                        whole.apply(
                                new Found<@Nullable Status>(term, revision, lease.withKeys(keys)));
        return Response.to(
                read,
                all -> response.apply(keys(all).stream().map(KeyValue::key).toList()),
                all -> large.apply(response.apply(List.of()), keys(all)));
    }

    private static List<KeyValue> keys(StoreResult all) {
        return ((RangeResult) all.result()).keyValues();
    }

    /// `head`, with keys in the repeated field with this number.
    public static LazyMessage withKeys(Message head, int field, List<KeyValue> keys) {
        return LazyMessage.of(head, field, keys, each -> leaf(each.key().array()));
    }

    /// In JSON, the wrapper of bytes is the bytes alone.
    private static LazyMessage leaf(byte[] key) {
        return new LazyMessage.Leaf(
                key.length,
                () -> BytesValue.of(UnsafeByteOperations.unsafeWrap(key)),
                target -> target.put(key));
    }
}
