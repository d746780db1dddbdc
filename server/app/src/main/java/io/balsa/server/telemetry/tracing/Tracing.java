package io.balsa.server.telemetry.tracing;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.Settings;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.service.store.WriteTracer;
import io.grpc.ServerInterceptor;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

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

    private Tracing(MemberId member, ServerConfig config, SpanProcessor spans) {
        provider =
                SdkTracerProvider.builder()
                        .setResource(resource(member, config))
                        .setSampler(
                                Sampler.parentBased(
                                        Sampler.traceIdRatioBased(
                                                config.get(Settings.TRACING_RATIO))))
                        .addSpanProcessor(spans)
                        .build();
        tracer = provider.get("io.balsa.server");
    }

    private static Resource resource(MemberId member, ServerConfig config) {
        return Resource.getDefault()
                .merge(
                        Resource.create(
                                Attributes.of(
                                        AttributeKey.stringKey("service.name"),
                                        Objects.requireNonNullElse(
                                                config.find(Settings.TRACING_SERVICE),
                                                config.get(Settings.CLUSTER_NAME)),
                                        AttributeKey.stringKey("service.instance.id"),
                                        member.toString())));
    }

    /// Sends spans to a collector, in batches.
    public static Tracing open(MemberId member, ServerConfig config) {
        var exporter =
                OtlpHttpSpanExporter.builder()
                        .setEndpoint(config.get(Settings.TRACING_ENDPOINT).toString())
                        .setTimeout(EXPORT_SECONDS_MAX, TimeUnit.SECONDS)
                        .build();
        var batches =
                BatchSpanProcessor.builder(
                                new SpanSender(config.get(Settings.TRACING_ENDPOINT), exporter))
                        .setMaxQueueSize(QUEUED_SPANS_MAX)
                        .build();
        return to(member, config, batches);
    }

    /// Passes spans to `spans`.
    public static Tracing to(MemberId member, ServerConfig config, SpanProcessor spans) {
        return new Tracing(member, config, spans);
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
    public Observer entries() {
        return new EntrySpans(tracer, new EpochClock());
    }

    /// Flushes the remaining spans, with a short timeout.
    @Override
    public void close() {
        provider.shutdown().join(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
