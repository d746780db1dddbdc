package io.balsa.server.telemetry.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;

import org.jspecify.annotations.Nullable;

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
}
