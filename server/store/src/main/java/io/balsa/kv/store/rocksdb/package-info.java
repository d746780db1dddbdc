/// The latest pairs in RocksDB, for data that does not fit into memory. Start with
/// [io.balsa.kv.store.storage.rocksdb.RocksPairs].
@NullMarked
package io.balsa.kv.store.rocksdb;

import org.jspecify.annotations.NullMarked;
