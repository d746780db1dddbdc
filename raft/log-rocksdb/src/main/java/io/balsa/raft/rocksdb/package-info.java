/// A member's log in RocksDB. Start with [io.balsa.raft.rocksdb.RocksLog].
@NullMarked
package io.balsa.raft.rocksdb;

import org.jspecify.annotations.NullMarked;
