/// Routes for keys with binary values, and the queries that the console needs.
///
/// Start with [KeyRoutes].
@NullMarked
package io.balsa.server.api.keys;

import org.jspecify.annotations.NullMarked;
