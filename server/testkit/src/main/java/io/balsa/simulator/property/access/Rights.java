package io.balsa.simulator.property.access;

import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import java.util.List;

/// What one client may do under one version of the [AccessRules].
///
/// @param isUser whether it may do what needs no particular permission
/// @param isRoot whether it may access all keys, and maintain the store
/// @param isAdministrator whether it may manage users and members, and take backups
public record Rights(
        boolean isUser, boolean isRoot, boolean isAdministrator, List<Permission> permissions) {
    static final Rights NONE = new Rights(false, false, false, List.of());
    static final Rights ALL = new Rights(true, true, true, List.of());

    /// Everyone's while authentication is disabled. Administration still needs the admin token.
    static final Rights UNRESTRICTED = new Rights(true, true, false, List.of());

    boolean mayRead(KeyRange keys) {
        return has(Permission.Access.READ, keys);
    }

    /// @param returnsPrevious whether the response includes the previous values
    boolean mayWrite(KeyRange keys, boolean returnsPrevious) {
        return has(Permission.Access.WRITE, keys) && (!returnsPrevious || mayRead(keys));
    }

    boolean mayReadAll(List<Bytes> keys) {
        return isUser && keys.stream().allMatch(key -> mayRead(KeyRange.of(key)));
    }

    boolean mayWriteAll(List<Bytes> keys) {
        return isUser && keys.stream().allMatch(key -> mayWrite(KeyRange.of(key), false));
    }

    /// One permission must cover all the keys. The workload grants no adjacent ranges, whose union
    /// would count too.
    private boolean has(Permission.Access access, KeyRange keys) {
        return isRoot
                || permissions.stream()
                        .filter(each ->
                                each.access() == access
                                        || each.access() == Permission.Access.READ_WRITE)
                        .anyMatch(each -> covers(each.keys(), keys));
    }

    private static boolean covers(KeyRange granted, KeyRange keys) {
        return granted.contains(keys.key())
                && (keys.isSingle()
                        || (!keys.isUnbounded() && keys.end().compareTo(granted.end()) <= 0));
    }
}
