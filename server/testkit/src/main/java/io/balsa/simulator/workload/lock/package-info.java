/// Clients of the server's locks and elections.
@NullMarked
package io.balsa.simulator.workload.lock;

import org.jspecify.annotations.NullMarked;
