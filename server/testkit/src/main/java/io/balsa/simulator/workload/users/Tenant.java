package io.balsa.simulator.workload.users;

import com.google.protobuf.ByteString;

import java.util.List;

/// A user, and the role and the keys that are named after it.
record Tenant(String name) {
    static final Tenant ALICE = new Tenant("alice");
    static final Tenant BOB = new Tenant("bob");
    static final List<Tenant> ALL = List.of(ALICE, BOB);

    Tenant other() {
        return equals(ALICE) ? BOB : ALICE;
    }

    /// One of its keys.
    ByteString key(String suffix) {
        return ByteString.copyFromUtf8("users/" + name + "/" + suffix);
    }

    /// The start of its range of keys.
    ByteString start() {
        return key("");
    }

    /// The end of its range of keys.
    ByteString end() {
        return ByteString.copyFromUtf8("users/" + name + "0");
    }

    /// The election whose leader is [#secret], so that observers see its changes too.
    ByteString election() {
        return key("election");
    }

    /// The key that most requests are about.
    ByteString secret() {
        return key("election/secret");
    }
}
