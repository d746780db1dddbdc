/// A member's log in RocksDB.
module io.balsa.raft.rocksdb {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires rocksdbjni;

    exports io.balsa.raft.rocksdb;
}
