/// Health checks: can the member serve requests, and do its process and its disk work?
///
/// Start with [Readiness], [ApplyProbe] and [DiskProbe].
@NullMarked
package io.balsa.server.service.health;

import org.jspecify.annotations.NullMarked;
