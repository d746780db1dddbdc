/// A member's stable storage: the log and the ballot.
module io.balsa.raft.log {
    requires transitive io.balsa.raft.core;
    requires jdk.unsupported;
    requires static transitive org.jspecify;

    exports io.balsa.raft.log;
    exports io.balsa.raft.log.snapshot;
    exports io.balsa.raft.log.disk;
    exports io.balsa.raft.log.segment;
    exports io.balsa.raft.log.shared;
    exports io.balsa.raft.log.snapshot.file;
    exports io.balsa.raft.log.repair;
}
