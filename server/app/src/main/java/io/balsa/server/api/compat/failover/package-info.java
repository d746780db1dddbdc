/// The routes of the failover scenario: text values, the state of a member, and changes of the
/// group. All answers are `{"Ok":…}` or `{"Err":"…"}`.
///
/// Start with [FailoverRoutes].
@NullMarked
package io.balsa.server.api.compat.failover;

import org.jspecify.annotations.NullMarked;
