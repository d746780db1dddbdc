package io.balsa.simulator.property.access;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.model.KeyRange;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// One version of the users and roles. Its collections never change.
///
/// @param revision the auth revision: 1 at first, and one more after each change
/// @param roles the permissions of each role
public record AccessRules(
        long revision,
        boolean isEnabled,
        SortedMap<String, Account> users,
        SortedMap<String, List<Permission>> roles) {

    /// The name of the first user, and of the role that permits everything.
    public static final String ROOT = "root";

    static final AccessRules FIRST = new AccessRules(1, false, new TreeMap<>(), new TreeMap<>());

    /// A user.
    ///
    /// @param epoch the auth revision that last invalidated the user's tokens
    public record Account(String password, long epoch, List<String> roles) {
        private Account with(String role) {
            return new Account(
                    password, epoch, Stream.concat(roles.stream(), Stream.of(role)).toList());
        }

        private Account without(String role) {
            return new Account(
                    password, epoch, roles.stream().filter(each -> !each.equals(role)).toList());
        }
    }

    public Rights rightsOf(Credential credential) {
        if (credential instanceof Credential.AdminToken) {
            return Rights.ALL;
        }
        if (!isEnabled) {
            return Rights.UNRESTRICTED;
        }
        if (!(credential instanceof Credential.Token(var name, var epochs))) {
            return Rights.NONE;
        }
        var user = users.get(name);
        if (user == null || !epochs.contains(user.epoch)) {
            return Rights.NONE;
        }
        var permissions =
                user.roles.stream().flatMap(role -> permissionsOf(role).stream()).toList();
        return user.roles.contains(ROOT) ? Rights.ALL : new Rights(true, false, false, permissions);
    }

    /// Empty if there is no such role.
    public List<Permission> permissionsOf(String role) {
        return roles.getOrDefault(role, List.of());
    }

    /// The version after a change that the store has accepted.
    ///
    /// @param passwords finds the password that has a hash
    AccessRules after(AuthChange change, Function<String, String> passwords) {
        var isOn =
                change instanceof AuthChange.Enable
                        || (isEnabled && !(change instanceof AuthChange.Disable));
        var next = new AccessRules(revision + 1, isOn, new TreeMap<>(users), new TreeMap<>(roles));
        next.editUsers(change, passwords);
        next.editRoles(change);
        if (change instanceof AuthChange.RotateTokenKey || (isEnabled && !isOn)) {
            next.users.replaceAll(
                    (_, user) -> new Account(user.password, next.revision, user.roles));
        }
        return next;
    }

    private void editUsers(AuthChange change, Function<String, String> passwords) {
        switch (change) {
            case AuthChange.AddUser(var name, var hash) ->
                    users.put(name, new Account(passwords.apply(hash), revision, List.of()));
            case AuthChange.ChangePassword(var name, var hash) ->
                    users.computeIfPresent(
                            name,
                            (_, user) -> new Account(passwords.apply(hash), revision, user.roles));
            case AuthChange.DeleteUser(var name) -> users.remove(name);
            case AuthChange.GrantRole(var name, var role) ->
                    users.computeIfPresent(name, (_, user) -> user.with(role));
            case AuthChange.RevokeRole(var name, var role) ->
                    users.computeIfPresent(name, (_, user) -> user.without(role));
            case AuthChange.DeleteRole(var role) ->
                    users.replaceAll((_, user) -> user.without(role));
            default -> {}
        }
    }

    private void editRoles(AuthChange change) {
        switch (change) {
            case AuthChange.AddRole(var role) -> roles.put(role, List.of());
            case AuthChange.DeleteRole(var role) -> roles.remove(role);
            case AuthChange.GrantPermission(var role, var permission) ->
                    roles.put(
                            role,
                            Stream.concat(except(role, permission.keys()), Stream.of(permission))
                                    .toList());
            case AuthChange.RevokePermission(var role, var keys) ->
                    roles.put(role, except(role, keys).toList());
            default -> {}
        }
    }

    private Stream<Permission> except(String role, KeyRange keys) {
        return permissionsOf(role).stream().filter(each -> !each.keys().equals(keys));
    }
}
