/// Runs a member of a Raft group: the event loop, threads and clock around the protocol.
module io.balsa.raft.node {
    requires transitive io.balsa.raft.core;
    requires transitive io.balsa.raft.log;
    requires static transitive org.jspecify;
    requires transitive org.slf4j;

    exports io.balsa.raft.node;
    exports io.balsa.raft.node.hosting;
    exports io.balsa.raft.node.metrics;
    exports io.balsa.raft.node.runtime;
}
