package io.balsa.kv.store.codec;

/// The trace to which a command belongs, and the parent span, as in [W3C Trace
/// Context](https://www.w3.org/TR/trace-context/). It has no influence on what the command does.
///
/// @param traceHigh the first 8 bytes of the trace id
/// @param traceLow the other 8 bytes
/// @param span the id of the parent span
public record TraceContext(long traceHigh, long traceLow, long span) {}
