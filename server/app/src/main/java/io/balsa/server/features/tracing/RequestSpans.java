package io.balsa.server.features.tracing;

import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.opentelemetry.context.propagation.TextMapGetter;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletionStage;

/// The spans of one request: `received` covers all of it, and `responded` the time from the
/// cluster's result to the client's response.
final class RequestSpans {
    private static final ContextKey<RequestSpans> KEY = ContextKey.named("balsa-request");

    private final Tracer tracer;
    private final Span received;
    private volatile @Nullable Span responded;

    private RequestSpans(Tracer tracer, Span received) {
        this.tracer = tracer;
        this.received = received;
    }

    /// @param parent the trace context that the client sent
    /// @param what describes the request in a few words
    static RequestSpans begin(Tracer tracer, Context parent, String what) {
        var received =
                tracer.spanBuilder("received")
                        .setParent(parent)
                        .setSpanKind(SpanKind.SERVER)
                        .setAttribute("balsa.request", what)
                        .startSpan();
        return new RequestSpans(tracer, received);
    }

    /// The context for processing the request.
    Context context() {
        return Context.root().with(received).with(KEY, this);
    }

    static @Nullable RequestSpans of(Context context) {
        return context.get(KEY);
    }

    /// The cluster has returned a result.
    void onResult() {
        responded = tracer.spanBuilder("responded").setParent(context()).startSpan();
    }

    /// The response has been sent.
    ///
    /// @param failure a short reason if the request failed; null for success
    void end(@Nullable String failure) {
        if (responded != null) {
            responded.end();
        }
        if (failure != null) {
            received.setStatus(StatusCode.ERROR, failure);
        }
        received.end();
    }

    /// Traces requests over gRPC.
    record GrpcSpans(Tracer tracer) implements ServerInterceptor {
        private static final TextMapGetter<Metadata> HEADERS =
                (headers, name) ->
                        headers == null
                                ? null
                                : headers.get(
                                        Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                return next.startCall(call, headers);
            }
            var parent =
                    W3CTraceContextPropagator.getInstance()
                            .extract(Context.root(), headers, HEADERS);
            var spans =
                    RequestSpans.begin(
                            tracer, parent, call.getMethodDescriptor().getFullMethodName());
            return new Within<>(
                    spans.context(), next.startCall(new Ending<>(call, spans), headers));
        }

        private static final class Ending<Q, A> extends SimpleForwardingServerCall<Q, A> {
            private final RequestSpans spans;

            Ending(ServerCall<Q, A> call, RequestSpans spans) {
                super(call);
                this.spans = spans;
            }

            @Override
            public void close(Status status, Metadata trailers) {
                super.close(status, trailers);
                spans.end(status.isOk() ? null : status.getCode().toString());
            }
        }

        /// A unary method is called when the client has sent everything.
        private static final class Within<Q> extends SimpleForwardingServerCallListener<Q> {
            private final Context context;

            Within(Context context, ServerCall.Listener<Q> listener) {
                super(listener);
                this.context = context;
            }

            @Override
            public void onHalfClose() {
                try (var _ = context.makeCurrent()) {
                    super.onHalfClose();
                }
            }
        }
    }

    /// Traces requests over HTTP.
    record HttpSpans(Tracer tracer, HttpHandler handler) implements HttpHandler {
        /// From this status on, the error is on the server's side.
        private static final int SERVER_ERRORS = 500;

        private static final TextMapGetter<HttpRequest> HEADERS =
                (request, name) -> request == null ? null : request.header(name).orElse(null);

        @Override
        public CompletionStage<HttpResponse> handle(HttpRequest request) {
            var parent =
                    W3CTraceContextPropagator.getInstance()
                            .extract(Context.root(), request, HEADERS);
            var spans = RequestSpans.begin(tracer, parent, request.method().toString());
            try (var _ = spans.context().makeCurrent()) {
                return handler.handle(request)
                        .whenComplete((response, failure) -> spans.end(problem(response, failure)));
            } catch (RuntimeException failure) {
                spans.end(failure.toString());
                throw failure;
            }
        }

        private static @Nullable String problem(
                @Nullable HttpResponse response, @Nullable Throwable failure) {
            if (response == null) {
                return String.valueOf(failure);
            }
            return response.status() < SERVER_ERRORS ? null : "status " + response.status();
        }
    }
}
