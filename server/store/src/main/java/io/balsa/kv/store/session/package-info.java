/// Client sessions, which store responses so that a retried command is applied only once.
///
/// Start with [Sessions].
@NullMarked
package io.balsa.kv.store.session;

import org.jspecify.annotations.NullMarked;
