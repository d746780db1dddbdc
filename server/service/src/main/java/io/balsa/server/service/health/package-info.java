/// Health checks: readiness, and the liveness of the apply thread and the disk.
///
/// Start with [Readiness], [ApplyProbe] and [DiskProbe].
@NullMarked
package io.balsa.server.service.health;

import org.jspecify.annotations.NullMarked;
