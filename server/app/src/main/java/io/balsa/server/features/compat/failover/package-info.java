/// The routes of the failover scenario: text values, member state, and membership changes. All
/// responses are `{"Ok":…}` or `{"Err":"…"}`.
///
/// Start with [FailoverRoutes].
@NullMarked
package io.balsa.server.features.compat.failover;

import org.jspecify.annotations.NullMarked;
