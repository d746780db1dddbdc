package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.KeyRange;

import java.util.List;

/// What a role may do with some keys.
public record Permission(Access access, KeyRange keys) {
    /// The kinds of access. The position in this list is the number of each, also in etcd's API.
    public static final List<Access> KINDS = List.of(Access.READ, Access.WRITE, Access.READ_WRITE);

    /// What can be permitted.
    public enum Access {
        READ,
        WRITE,
        READ_WRITE;

        boolean allows(Access wanted) {
            return this == wanted || this == READ_WRITE;
        }
    }
}
