package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.KeyRange;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A role.
///
/// @param permissions at most one per key range, in key order
public record AuthRole(String name, List<Permission> permissions) {
    /// The role that permits everything. It does not have to be created.
    public static final String ROOT = "root";

    private static final Comparator<Permission> BY_KEYS =
            Comparator.<Permission, KeyRange>comparing(
                    Permission::keys,
                    Comparator.comparing(KeyRange::key).thenComparing(KeyRange::end));

    public AuthRole {
        permissions = permissions.stream().sorted(BY_KEYS).toList();
    }

    /// A copy with the permission, replacing any for the same key range.
    AuthRole with(Permission permission) {
        var others = without(permission.keys()).permissions.stream();
        return new AuthRole(name, Stream.concat(others, Stream.of(permission)).toList());
    }

    /// A copy without the permission for exactly this key range.
    AuthRole without(KeyRange keys) {
        return new AuthRole(
                name, permissions.stream().filter(each -> !each.keys().equals(keys)).toList());
    }

    /// A role's access to a key range.
    public record Permission(Access access, KeyRange keys) {
        /// The access types. A type's index in this list is its number, here and in etcd's API.
        public static final List<Access> KINDS =
                List.of(Access.READ, Access.WRITE, Access.READ_WRITE);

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
}
