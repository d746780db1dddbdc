/// The commands in the Raft log, the rules that make one valid, and who may issue it.
///
/// Start with [Command].
@NullMarked
package io.balsa.kv.store.command;

import org.jspecify.annotations.NullMarked;
