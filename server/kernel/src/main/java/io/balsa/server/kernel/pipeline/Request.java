package io.balsa.server.kernel.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.store.StoreResult;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/// A client request, independent of the API that it arrived through. Creating one has no effect:
/// the [Pipeline] decides whether and when its action runs.
///
/// @param <T> the result
/// @param requirement the permission it needs in addition to that of its [EndpointRules]
/// @param work its work class; null for that of its endpoint
/// @param units how much of the budget for `work` it holds while its action runs
/// @param event null to log the name of its endpoint
public record Request<T>(
        PermissionCheck requirement,
        @Nullable WorkClass work,
        int units,
        @Nullable AuditEvent event,
        Action<T> action) {

    /// Executes a request. It is called on an event loop, so it must not block.
    @FunctionalInterface
    public interface Action<T> {
        CompletableFuture<T> execute(Call call) throws Exception;
    }

    /// Creates a response from a result. An exception fails the request.
    @FunctionalInterface
    public interface Encoder<T, R> {
        R encode(T result) throws Exception;
    }

    /// A request that needs no more than its endpoint declares.
    public static <T> Request<T> of(Action<T> action) {
        return new Request<>((_, _) -> null, null, 1, null, action);
    }

    /// Like [#of], for a result that is cheap to compute.
    public static <T> Request<T> immediate(Callable<T> result) {
        return of(_ -> completedFuture(result.call()));
    }

    /// An invalid request. Only an authorized caller learns what is wrong with it.
    public static <T> Request<T> invalid(Throwable reason) {
        return of(_ -> failedFuture(reason));
    }

    public Request<T> requiring(PermissionCheck other) {
        return new Request<>(other, work, units, event, action);
    }

    public Request<T> withCost(WorkClass kind, int count) {
        return new Request<>(requirement, kind, count, event, action);
    }

    public Request<T> loggedAs(AuditEvent other) {
        return new Request<>(requirement, work, units, other, action);
    }

    /// The same request with another action.
    public <R> Request<R> withAction(Action<R> other) {
        return new Request<>(requirement, work, units, event, other);
    }

    /// Encodes the result. A large [StoreResult] is encoded on a worker; any other result must be
    /// cheap to encode.
    public <R> Request<R> map(Encoder<? super T, R> encoder) {
        return map(
                encoder, result -> !(result instanceof StoreResult response) || response.isSmall());
    }

    /// Encodes the result on a worker.
    public <R> Request<R> mapLarge(Encoder<? super T, R> encoder) {
        return map(encoder, _ -> false);
    }

    /// Encodes the result, on a worker unless it is small. Encoding counts against the request's
    /// budget.
    public <R> Request<R> map(Encoder<? super T, R> encoder, Predicate<? super T> isSmall) {
        var isRead = isRead();
        var isChange = event != null && event.isChange();
        return withAction(call ->
                action.execute(call)
                        .thenCompose(result -> {
                            prepay(call, result, isRead);
                            return encode(call, result, encoder, isSmall.test(result), isChange);
                        }));
    }

    /// Like [#map(Encoder)], but a large [StoreResult] goes to `large`, which must be cheap and see
    /// to its release.
    public <R> Request<R> mapUnlessLarge(
            Encoder<? super T, R> encoder, Function<StoreResult, R> large) {
        var isRead = isRead();
        var isChange = event != null && event.isChange();
        return withAction(call ->
                action.execute(call)
                        .thenCompose(result -> {
                            prepay(call, result, isRead);
                            if (!(result instanceof StoreResult stored) || stored.isSmall()) {
                                return encode(call, result, encoder, true, isChange);
                            }
                            return stored.isLarge()
                                    ? completedFuture(large.apply(stored))
                                    : encode(call, result, encoder, false, isChange);
                        }));
    }

    /// Whether it is known to change nothing, so that its action may be executed again.
    boolean isRead() {
        return event != null && !event.isChange();
    }

    /// Drops the result of a read for whose response the client has no memory yet. Static, because
    /// a callback that retained this request would retain its message.
    private static void prepay(Call call, @Nullable Object result, boolean isRead) {
        if (result instanceof StoreResult stored && isRead) {
            var memory = call.prepayResponse(stored.responseBytes());
            if (memory != null) {
                stored.release();
                throw new Pipeline.Postponed(memory);
            }
        }
    }

    private static <T, R> CompletableFuture<R> encode(
            Call call, T result, Encoder<? super T, R> encoder, boolean isSmall, boolean isChange) {
        Callable<R> encoding = () -> encoder.encode(result);
        if (isSmall) {
            return call.encodeSmall(encoding);
        }
        var encoded =
                call.encode(encoding)
                        .whenComplete((_, _) -> {
                            if (result instanceof StoreResult stored) {
                                stored.release();
                            }
                        });
        return isChange
                ? encoded.exceptionallyCompose(
                        failure -> failedFuture(RequestFailure.afterWrite(failure)))
                : encoded;
    }
}
