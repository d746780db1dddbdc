/// An operator who takes backups, and restores one.
@NullMarked
package io.balsa.simulator.workload.backup;

import org.jspecify.annotations.NullMarked;
