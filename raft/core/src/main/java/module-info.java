/// The Raft protocol as a deterministic state machine. It depends on the Java language alone.
@SuppressWarnings("module") // Its users are compiled later.
module io.balsa.raft.core {
    requires static transitive org.jspecify;

    exports io.balsa.raft.model;
    exports io.balsa.base.check to
            io.balsa.raft,
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.raft.core to
            io.balsa.raft,
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
}
