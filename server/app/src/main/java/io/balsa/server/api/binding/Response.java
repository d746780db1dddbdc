package io.balsa.server.api.binding;

import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.port.large.LazyMessage;

import java.util.function.Function;
import java.util.function.Supplier;

/// The response to a unary call that returns any number of key-values.
///
/// @param <A> the response type
public sealed interface Response<A> {

    /// A response that has been built.
    record Whole<A>(A message) implements Response<A> {}

    /// A response that is built as it is sent.
    ///
    /// @param result must be released afterwards
    /// @param heapBytes what `result` holds until then
    /// @param keyBytes what it shares with the index
    /// @param message called on a worker
    record Large<A>(
            StoreResult result, long heapBytes, long keyBytes, Supplier<LazyMessage> message)
            implements Response<A> {}

    /// Responds to a request of the store. Both functions must describe the same message.
    static <A> Request<Response<A>> to(
            Request<StoreResult> request,
            Function<StoreResult, A> whole,
            Function<StoreResult, LazyMessage> large) {
        return request.mapUnlessLarge(
                result -> new Whole<>(whole.apply(result)),
                result ->
                        new Large<>(
                                result,
                                result.heapBytes(),
                                result.keyBytes(),
                                () -> large.apply(result)));
    }
}
