/// The Raft protocol as a deterministic state machine. It depends on the Java language alone.
module io.balsa.raft.core {
    requires static transitive org.jspecify;

    exports io.balsa.raft.core;
}
