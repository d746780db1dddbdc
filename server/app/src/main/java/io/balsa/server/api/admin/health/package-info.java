/// Routes for the health, the readiness and the status of a member.
///
/// Start with [HealthRoutes].
@NullMarked
package io.balsa.server.api.admin.health;

import org.jspecify.annotations.NullMarked;
