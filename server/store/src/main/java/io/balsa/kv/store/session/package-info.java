/// Remembers answers, so that no command is applied twice.
///
/// Start with [Sessions].
@NullMarked
package io.balsa.kv.store.session;

import org.jspecify.annotations.NullMarked;
