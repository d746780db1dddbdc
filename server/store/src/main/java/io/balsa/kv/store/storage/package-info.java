/// The storage engine, which holds the latest key-value of each key in key order.
///
/// [OrderedStore] is the interface and [MemoryStore] the in-memory engine.
@NullMarked
package io.balsa.kv.store.storage;

import org.jspecify.annotations.NullMarked;
