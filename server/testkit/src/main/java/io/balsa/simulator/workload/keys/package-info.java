/// Clients of the KV API.
@NullMarked
package io.balsa.simulator.workload.keys;

import org.jspecify.annotations.NullMarked;
