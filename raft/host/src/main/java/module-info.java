/// Many Raft groups in one process.
module io.balsa.raft.host {
    requires transitive io.balsa.raft.member;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.balsa.raft.host;
}
