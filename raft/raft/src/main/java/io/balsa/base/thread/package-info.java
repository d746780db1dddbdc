/// Threads and the clock, and the boundary around application code.
///
/// Start with [LaneRuntime]. A process uses [ThreadRuntime], and the simulator has its own.
@NullMarked
package io.balsa.base.thread;

import org.jspecify.annotations.NullMarked;
