package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.KeyRange;

import java.util.List;

/// A role's access to a key range.
public record Permission(Access access, KeyRange keys) {
    /// The access types. A type's index in this list is its number, here and in etcd's API.
    public static final List<Access> KINDS = List.of(Access.READ, Access.WRITE, Access.READ_WRITE);

    /// The type of access.
    public enum Access {
        READ,
        WRITE,
        READ_WRITE;

        boolean allows(Access wanted) {
            return this == wanted || this == READ_WRITE;
        }
    }
}
