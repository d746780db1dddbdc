/// Commands as bytes in the log, and the checks before they get there.
///
/// Start with [CommandFormat].
@NullMarked
package io.balsa.kv.store.command;

import org.jspecify.annotations.NullMarked;
