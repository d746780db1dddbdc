package io.balsa.server.telemetry.tracing;

import java.net.URI;

/// Whether to trace writes, and where to export the spans.
///
/// @param endpoint the collector's OTLP/HTTP endpoint
/// @param sampleRatio the fraction of requests, from 0 to 1, that is sampled when the client has
///   made no sampling decision
/// @param serviceName the name of the cluster in traces
public record TracingOptions(
        boolean enabled, URI endpoint, double sampleRatio, String serviceName) {}
