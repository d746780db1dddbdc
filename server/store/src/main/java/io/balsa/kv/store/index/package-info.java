/// The index of the latest version of each key, in key order. It refers to values, but holds none.
///
/// Start with [KeyIndex].
@NullMarked
package io.balsa.kv.store.index;

import org.jspecify.annotations.NullMarked;
