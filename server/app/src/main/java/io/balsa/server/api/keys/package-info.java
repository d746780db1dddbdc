/// Routes for single keys, with values of any bytes.
///
/// Start with [KeyRoutes].
@NullMarked
package io.balsa.server.api.keys;

import org.jspecify.annotations.NullMarked;
