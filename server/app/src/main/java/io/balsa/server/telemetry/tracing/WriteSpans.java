package io.balsa.server.telemetry.tracing;

import io.balsa.kv.store.codec.TraceContext;
import io.balsa.server.service.store.WriteTracer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Executor;

/// Traces writes from their proposal to their result.
record WriteSpans(Tracer tracer) implements WriteTracer {
    @Override
    public @Nullable Write begin() {
        var request = RequestSpans.of(Context.current());
        if (request == null) {
            return null;
        }
        var proposed = tracer.spanBuilder("proposed").setParent(Context.current()).startSpan();
        return proposed.getSpanContext().isSampled() ? new Proposed(proposed, request) : null;
    }

    @Override
    public Executor inCurrentTrace(Executor executor) {
        return Context.current().wrap(executor);
    }

    private record Proposed(Span span, RequestSpans request) implements Write {
        @Override
        public TraceContext context() {
            return TraceContexts.pack(span.getSpanContext());
        }

        @Override
        public void end(@Nullable Throwable failure) {
            if (failure != null) {
                span.setStatus(StatusCode.ERROR, failure.toString());
            }
            span.end();
            request.onResult();
        }
    }
}
