/// The data model: keys and values, the operations on them, their results and their limits. All
/// types are immutable, and the package depends on no other.
///
/// Start with [Operation] and [KvResult].
@NullMarked
package io.balsa.kv.store.model;

import org.jspecify.annotations.NullMarked;
