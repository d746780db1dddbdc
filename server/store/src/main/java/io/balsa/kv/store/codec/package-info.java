/// The binary encoding of commands in the Raft log.
///
/// Start with [CommandFormat].
@NullMarked
package io.balsa.kv.store.codec;

import org.jspecify.annotations.NullMarked;
