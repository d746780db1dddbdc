/// The time of day as a cluster agrees on it: [ClusterClock] reads it, and [TimeMarker] writes it
/// into the log.
@NullMarked
package io.balsa.server.kernel.time;

import org.jspecify.annotations.NullMarked;
