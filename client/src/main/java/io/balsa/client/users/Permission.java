package io.balsa.client.users;

import io.balsa.client.KeyRange;

/// A role's access to a range of keys.
public record Permission(Type type, KeyRange keys) {
    /// The kind of access.
    public enum Type {
        READ,
        WRITE,
        READWRITE
    }
}
