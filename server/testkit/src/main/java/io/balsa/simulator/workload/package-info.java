/// What the clients and the operator of a simulated cluster do.
@NullMarked
package io.balsa.simulator.workload;

import org.jspecify.annotations.NullMarked;
