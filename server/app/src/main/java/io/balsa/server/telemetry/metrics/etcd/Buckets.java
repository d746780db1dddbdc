package io.balsa.server.telemetry.metrics.etcd;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/// The upper bounds of a histogram's buckets, in ascending order.
record Buckets(List<BigDecimal> bounds) {
    /// From 1 ms to 8 s: those of most of etcd's latencies.
    static final Buckets USUAL = doubling("0.001", 14);

    static Buckets of(String... bounds) {
        return new Buckets(Stream.of(bounds).map(BigDecimal::new).toList());
    }

    static Buckets doubling(String first, int count) {
        return new Buckets(
                Stream.iterate(new BigDecimal(first), bound -> bound.add(bound))
                        .limit(count)
                        .toList());
    }
}
