/// Machines that all run with the same join addresses, and no operator: [AutopilotWorkload].
@NullMarked
package io.balsa.simulator.workload.autopilot;

import org.jspecify.annotations.NullMarked;
