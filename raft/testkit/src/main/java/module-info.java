/// A simulator for whole groups, and contracts to test your own implementations with.
module io.balsa.raft.testkit {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires transitive org.junit.jupiter.api;
    requires static io.netty.pkitesting;
    requires org.assertj.core;
    requires org.slf4j;

    exports io.balsa.raft.testkit.contract;
    exports io.balsa.raft.testkit.certificate;
    exports io.balsa.raft.testkit.fault;
    exports io.balsa.raft.testkit.history;
    exports io.balsa.raft.testkit.network;
    exports io.balsa.raft.testkit.property;
    exports io.balsa.raft.testkit.simulation;
    exports io.balsa.raft.testkit.world;
    exports io.balsa.raft.testkit.checker;
}
