/// Latency histograms.
@NullMarked
package io.balsa.base.metrics;

import org.jspecify.annotations.NullMarked;
