/// Writes, reads and merges the store's snapshots.
///
/// [StateWriter] documents the format.
@NullMarked
package io.balsa.kv.store.snapshot;

import org.jspecify.annotations.NullMarked;
