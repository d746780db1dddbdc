/// The replicated key-value store: an ordered map with revisions, as a state machine.
module io.balsa.kv.store {
    requires static transitive org.jspecify;
    requires transitive io.balsa.raft;

    exports io.balsa.kv.store;
    exports io.balsa.kv.store.auth;
    exports io.balsa.kv.store.codec;
    exports io.balsa.kv.store.command;
    exports io.balsa.kv.store.files;
    exports io.balsa.kv.store.index;
    exports io.balsa.kv.store.lease;
    exports io.balsa.kv.store.model;
    exports io.balsa.kv.store.mvcc;
}
