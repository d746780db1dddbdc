/// The ordered pairs, and how commands and queries run on them.
///
/// Start with [MemoryStore].
@NullMarked
package io.balsa.kv.store.mvcc;

import org.jspecify.annotations.NullMarked;
