/// The Raft library with its relocated libraries. `io.balsa.raft` is the package to start with.
@SuppressWarnings("module") // The add-ons are compiled later.
module io.balsa.raft {
    requires transitive io.balsa.raft.core;
    requires static transitive org.jspecify;
    requires java.logging;
    requires java.naming;
    requires jdk.unsupported;
    requires org.slf4j;

    exports io.balsa.raft;
    exports io.balsa.raft.spi;
    exports io.balsa.base;
    exports io.balsa.raft.data;
    exports io.balsa.raft.managed;
    exports io.balsa.raft.metrics;
    exports io.balsa.raft.peer;
    exports io.balsa.base.disk to
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.base.thread to
            io.balsa.raft.testkit;
    exports io.balsa.base.time to
            io.balsa.raft.testkit;
    exports io.balsa.raft.host to
            io.balsa.raft.micrometer;
    exports io.balsa.raft.log to
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.raft.log.directory to
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.raft.log.repair to
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.raft.log.segment to
            io.balsa.raft.rocksdb,
            io.balsa.raft.testkit;
    exports io.balsa.raft.log.snapshot to
            io.balsa.raft.testkit;
    exports io.balsa.raft.log.snapshot.file to
            io.balsa.raft.testkit;
    exports io.balsa.raft.net to
            io.balsa.raft.testkit;
    exports io.balsa.raft.node to
            io.balsa.raft.micrometer,
            io.balsa.raft.testkit;
    exports io.balsa.raft.node.machine to
            io.balsa.raft.testkit;
    exports io.balsa.raft.node.member to
            io.balsa.raft.micrometer,
            io.balsa.raft.testkit;
    exports io.balsa.raft.node.recovery to
            io.balsa.raft.micrometer;
    exports io.balsa.raft.node.observer to
            io.balsa.raft.testkit;
}
