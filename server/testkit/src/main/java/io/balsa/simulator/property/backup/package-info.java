/// What a backup contains, and what a cluster that was restored from it serves.
@NullMarked
package io.balsa.simulator.property.backup;

import org.jspecify.annotations.NullMarked;
