/// Files, as the log, the snapshots and the store use them.
///
/// Start with [Disk]. The simulator replaces it.
@NullMarked
package io.balsa.base.disk;

import org.jspecify.annotations.NullMarked;
