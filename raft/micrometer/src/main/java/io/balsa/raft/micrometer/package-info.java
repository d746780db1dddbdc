/// Metrics for Micrometer: bind a [RaftMeters] of each member to a registry.
/// `docs/operate/metrics.md` lists names and units.
@NullMarked
package io.balsa.raft.micrometer;

import org.jspecify.annotations.NullMarked;
