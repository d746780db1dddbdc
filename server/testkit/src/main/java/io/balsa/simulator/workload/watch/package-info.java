/// Clients that watch keys, and a writer that gives them something to see.
@NullMarked
package io.balsa.simulator.workload.watch;

import org.jspecify.annotations.NullMarked;
