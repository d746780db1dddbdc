package io.balsa.server.api.binding;

import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.EndpointRules;
import io.balsa.server.kernel.pipeline.Endpoints;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpRoutes;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/// Adds HTTP routes that are served by the [Pipeline].
///
/// @param errors formats the failures of one family of routes
public record HttpApi(HttpRoutes routes, Pipeline pipeline, ErrorFormat errors) {
    /// A larger body is parsed by a worker.
    private static final int CHEAP_BODY_BYTES_MAX = 4 << 10;

    /// Translates an HTTP request into a request of the pipeline.
    @FunctionalInterface
    public interface Route {
        Request<HttpResponse> request(HttpRequest http) throws BadRequest;

        /// See [Pipeline.Message#decodedBytes]. A JSON parser holds a string in several forms.
        default long decodedBytes(HttpRequest http) {
            return 4L * http.body().remaining();
        }
    }

    /// Formats a failure.
    @FunctionalInterface
    public interface ErrorFormat {
        /// `{"error":"…"}`.
        ErrorFormat PLAIN =
                (status, failure) ->
                        HttpResponse.error(status, String.valueOf(failure.getMessage()));

        /// The response to a request that has failed.
        ///
        /// @param status the usual HTTP status for it
        HttpResponse of(int status, RequestFailure failure);
    }

    /// For routes with [ErrorFormat#PLAIN].
    public HttpApi(HttpRoutes routes, Pipeline pipeline) {
        this(routes, pipeline, ErrorFormat.PLAIN);
    }

    /// The same API with a different error format.
    public HttpApi withErrors(ErrorFormat other) {
        return new HttpApi(routes, pipeline, other);
    }

    /// Adds a route.
    ///
    /// @throws IllegalStateException if it is not in [Endpoints]
    public HttpApi on(HttpMethod method, String pattern, Route route) {
        var endpoint = pipeline.endpoints().named(method + " " + pattern);
        routes.on(method, pattern, http -> serve(endpoint, route, http));
        return this;
    }

    /// Adds a route that needs no checks beyond those its endpoint declares. The handler becomes
    /// the request's action.
    public HttpApi onHandler(HttpMethod method, String pattern, HttpHandler handler) {
        return on(
                method,
                pattern,
                http -> Request.of(_ -> handler.handle(http).toCompletableFuture()));
    }

    private CompletionStage<HttpResponse> serve(
            EndpointRules endpoint, Route route, HttpRequest http) {
        var connection = http.connection();
        var call =
                pipeline.open(
                        endpoint,
                        new Call.Transport(
                                CallerCredentials.of(
                                        http.headers(),
                                        http.connection().session(),
                                        http.connection().client()),
                                connection.memory(),
                                connection.eventLoop(),
                                false));
        var _ = connection.lost().thenRun(call::cancel);
        return pipeline.serve(call, new Body(route, http), () -> decode(route, http))
                .exceptionally(this::response);
    }

    private record Body(Route route, HttpRequest http) implements Pipeline.Message {
        @Override
        public boolean isCheap() {
            return http.body().remaining() <= CHEAP_BODY_BYTES_MAX;
        }

        @Override
        public long decodedBytes() {
            return route.decodedBytes(http);
        }
    }

    private static Request<HttpResponse> decode(Route route, HttpRequest http)
            throws RequestFailure {
        try {
            return route.request(http);
        } catch (BadRequest wrong) {
            throw RequestFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    /// Proxies and libraries must recognize authentication and authorization failures, so these
    /// have the same format in all route families.
    private HttpResponse response(Throwable failure) {
        if (!(FailureCauses.of(failure) instanceof RequestFailure known)) {
            throw new CompletionException(FailureCauses.of(failure));
        }
        var status = known.reason().httpStatus();
        return switch (known.reason()) {
            case UNAUTHENTICATED, LOGIN_EXPIRED ->
                    ErrorFormat.PLAIN.of(status, known).with("www-authenticate", "Bearer");
            case PERMISSION_DENIED -> ErrorFormat.PLAIN.of(status, known);
            default -> errors.of(status, known);
        };
    }
}
