/// The RocksDB storage engine, for data that does not fit in memory.
///
/// Start with [RocksStore].
@NullMarked
package io.balsa.kv.store.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
