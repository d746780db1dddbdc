/// The files, threads and clock of a member, as interfaces, and its latency histograms.
///
/// Start with [Disk] and [LaneRuntime]. A simulator replaces both.
@NullMarked
package io.balsa.base;

import org.jspecify.annotations.NullMarked;
