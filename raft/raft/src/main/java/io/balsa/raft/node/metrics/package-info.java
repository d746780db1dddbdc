/// A member's metrics: counters, latency histograms, and an [Observer] for tests and tracing.
@NullMarked
package io.balsa.raft.node.metrics;

import org.jspecify.annotations.NullMarked;
