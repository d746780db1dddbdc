package io.balsa.server.features.tracing;

import io.balsa.kv.store.codec.CommandFormat.TraceContext;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.MemberId;
import io.balsa.server.features.tracing.RequestSpans.GrpcSpans;
import io.balsa.server.features.tracing.RequestSpans.HttpSpans;
import io.balsa.server.kernel.store.ReplicatedStore.WriteTracer;
import io.balsa.server.port.http.HttpHandler;
import io.grpc.ServerInterceptor;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;

/// The spans of one member.
///
/// A write is `received` by a member, `proposed` to the cluster, `appended`, `committed` and
/// `applied` on every member, and then `responded` to by the first member. The command itself
/// carries the trace context.
public final class Tracing implements AutoCloseable {
    /// The capacity of the export queue. OpenTelemetry drops and counts further spans.
    private static final int QUEUED_SPANS_MAX = 8_192;

    private static final long EXPORT_SECONDS_MAX = 5;
    private static final long CLOSE_SECONDS_MAX = 2;

    private final SdkTracerProvider provider;
    private final Tracer tracer;

    /// What the spans are called, and how many there are.
    ///
    /// @param sampleRatio the fraction of requests to sample, where the client has not decided
    public record Options(String serviceName, double sampleRatio) {}

    private Tracing(MemberId member, Options options, SpanProcessor spans) {
        provider =
                SdkTracerProvider.builder()
                        .setResource(resource(member, options))
                        .setSampler(
                                Sampler.parentBased(
                                        Sampler.traceIdRatioBased(options.sampleRatio())))
                        .addSpanProcessor(spans)
                        .build();
        tracer = provider.get("io.balsa.server");
    }

    private static Resource resource(MemberId member, Options options) {
        return Resource.getDefault()
                .merge(
                        Resource.create(
                                Attributes.of(
                                        AttributeKey.stringKey("service.name"),
                                        options.serviceName(),
                                        AttributeKey.stringKey("service.instance.id"),
                                        member.toString())));
    }

    /// Sends spans to a collector, in batches: over gRPC if `endpoint` has no path, otherwise HTTP.
    public static Tracing open(MemberId member, Options options, URI endpoint) {
        var timeout = Duration.ofSeconds(EXPORT_SECONDS_MAX);
        var url = endpoint.toString();
        SpanExporter exporter =
                endpoint.getPath().isEmpty()
                        ? OtlpGrpcSpanExporter.builder()
                                .setEndpoint(url)
                                .setTimeout(timeout)
                                .build()
                        : OtlpHttpSpanExporter.builder()
                                .setEndpoint(url)
                                .setTimeout(timeout)
                                .build();
        var batches =
                BatchSpanProcessor.builder(new SpanSender(endpoint, exporter))
                        .setMaxQueueSize(QUEUED_SPANS_MAX)
                        .build();
        return to(member, options, batches);
    }

    /// Passes spans to `spans`.
    public static Tracing to(MemberId member, Options options, SpanProcessor spans) {
        return new Tracing(member, options, spans);
    }

    /// Traces requests over HTTP.
    public HttpHandler traced(HttpHandler handler) {
        return new HttpSpans(tracer, handler);
    }

    /// Traces requests over gRPC.
    public ServerInterceptor calls() {
        return new GrpcSpans(tracer);
    }

    /// Traces proposed writes.
    public WriteTracer writes() {
        return new WriteSpans(tracer);
    }

    /// Traces entries on this member.
    public MemberObserver entries() {
        return new EntrySpans(tracer);
    }

    /// Flushes the remaining spans, with a short timeout.
    @Override
    public void close() {
        provider.shutdown().join(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /// Sends spans to the trace collector. Logs one line when exporting starts to fail, fails for a
    /// new reason, or recovers.
    static final class SpanSender implements SpanExporter {
        private static final Logger LOG = LoggerFactory.getLogger(SpanSender.class);

        /// OpenTelemetry logs a stack trace for each failure. The reference is kept because a
        /// garbage-collected logger loses its level.
        private static final java.util.logging.Logger OPENTELEMETRY =
                java.util.logging.Logger.getLogger("io.opentelemetry.exporter");

        private static final String NONE = "";

        private final URI endpoint;
        private final SpanExporter exporter;
        private final AtomicReference<String> problem = new AtomicReference<>(NONE);

        /// @param exporter sends spans to `endpoint`
        SpanSender(URI endpoint, SpanExporter exporter) {
            this.endpoint = endpoint;
            this.exporter = exporter;
            OPENTELEMETRY.setLevel(Level.OFF);
        }

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            var result = exporter.export(spans);
            return result.whenComplete(
                    () -> note(result.isSuccess() ? NONE : problem(result.getFailureThrowable())));
        }

        private void note(String now) {
            if (problem.getAndSet(now).equals(now)) {
                return;
            }
            if (now.equals(NONE)) {
                LOG.info("the trace collector at {} accepts spans again", endpoint);
            } else {
                LOG.warn("the trace collector at {} {}: spans are dropped", endpoint, now);
            }
        }

        private static String problem(@Nullable Throwable failure) {
            for (var cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof ConnectException) {
                    return "cannot be reached";
                }
                if (cause instanceof HttpTimeoutException) {
                    return "timed out";
                }
            }
            return "rejects spans";
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }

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
}
