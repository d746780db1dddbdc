package io.balsa.server.telemetry.tracing;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;

/// Sends spans to the trace collector. Logs one line when exporting starts to fail, fails for a new
/// reason, or recovers.
final class SpanSender implements SpanExporter {
    private static final Logger LOG = LoggerFactory.getLogger(SpanSender.class);

    /// OpenTelemetry logs a stack trace for each failure. The reference is kept because a
    /// garbage-collected logger loses its level.
    private static final java.util.logging.Logger OPENTELEMETRY =
            java.util.logging.Logger.getLogger("io.opentelemetry.exporter.internal.http");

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
