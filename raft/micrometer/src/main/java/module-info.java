/// The metrics of members and hosts for Micrometer.
module io.balsa.raft.micrometer {
    requires transitive io.balsa.raft;
    requires static transitive org.jspecify;
    requires transitive micrometer.core;

    exports io.balsa.raft.micrometer;
}
