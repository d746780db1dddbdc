/// The routes of OpenRaft's example store, in its older and its newer form, for its clients.
///
/// Start with [OpenraftRoutes].
@NullMarked
package io.balsa.server.features.compat.openraft;

import org.jspecify.annotations.NullMarked;
