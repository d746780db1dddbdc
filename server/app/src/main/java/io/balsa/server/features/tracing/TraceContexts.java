package io.balsa.server.features.tracing;

import io.balsa.kv.store.codec.CommandFormat.TraceContext;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;

import java.util.HexFormat;

/// Converts between trace contexts of OpenTelemetry and those in commands.
final class TraceContexts {
    private static final HexFormat HEX = HexFormat.of();
    private static final int LONG_DIGITS = 16;

    private TraceContexts() {}

    static TraceContext pack(SpanContext span) {
        var trace = span.getTraceId();
        return new TraceContext(
                HexFormat.fromHexDigitsToLong(trace, 0, LONG_DIGITS),
                HexFormat.fromHexDigitsToLong(trace, LONG_DIGITS, 2 * LONG_DIGITS),
                HexFormat.fromHexDigitsToLong(span.getSpanId()));
    }

    /// The context for child spans. Only sampled traces are in commands.
    static Context unpack(TraceContext trace) {
        return Context.root()
                .with(
                        Span.wrap(
                                SpanContext.createFromRemoteParent(
                                        HEX.toHexDigits(trace.traceHigh())
                                                + HEX.toHexDigits(trace.traceLow()),
                                        HEX.toHexDigits(trace.span()),
                                        TraceFlags.getSampled(),
                                        TraceState.getDefault())));
    }
}
