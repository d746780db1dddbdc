/// The guarantees of a cluster that runs itself. Start with [OnlyOneCluster].
@NullMarked
package io.balsa.simulator.property.autopilot;

import org.jspecify.annotations.NullMarked;
