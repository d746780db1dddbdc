/// Damage to the disks of all members at once, and an operator who starts them as before.
@NullMarked
package io.balsa.simulator.workload.recovery;

import org.jspecify.annotations.NullMarked;
