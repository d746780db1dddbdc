package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.KeyRange;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A role.
///
/// @param permissions at most one for the same keys, in the order of the keys
public record Role(String name, List<Permission> permissions) {
    /// Users with this role may do everything. It need not exist.
    public static final String ROOT = "root";

    private static final Comparator<Permission> BY_KEYS =
            Comparator.<Permission, KeyRange>comparing(
                    Permission::keys,
                    Comparator.comparing(KeyRange::key).thenComparing(KeyRange::end));

    public Role {
        permissions = permissions.stream().sorted(BY_KEYS).toList();
    }

    /// The same role with a permission, which replaces that for the same keys.
    Role with(Permission permission) {
        var others = without(permission.keys()).permissions.stream();
        return new Role(name, Stream.concat(others, Stream.of(permission)).toList());
    }

    /// The same role without the permission for exactly these keys.
    Role without(KeyRange keys) {
        return new Role(
                name, permissions.stream().filter(each -> !each.keys().equals(keys)).toList());
    }
}
