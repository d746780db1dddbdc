/// What can be measured of a member: counters, histograms of times, and an [Observer] for tests and
/// tracing.
@NullMarked
package io.balsa.raft.node.metrics;

import org.jspecify.annotations.NullMarked;
