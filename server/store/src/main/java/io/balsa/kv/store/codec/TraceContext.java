package io.balsa.kv.store.codec;

/// A command's trace and parent span, as in [W3C Trace
/// Context](https://www.w3.org/TR/trace-context/). It does not affect the command.
///
/// @param traceHigh the first 8 bytes of the trace id
/// @param traceLow the last 8 bytes
/// @param span the id of the parent span
public record TraceContext(long traceHigh, long traceLow, long span) {}
