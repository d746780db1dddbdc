package io.balsa.kv.store.auth;

import io.balsa.kv.store.auth.AuthChange.AddRole;
import io.balsa.kv.store.auth.AuthChange.AddUser;
import io.balsa.kv.store.auth.AuthChange.ChangePassword;
import io.balsa.kv.store.auth.AuthChange.DeleteRole;
import io.balsa.kv.store.auth.AuthChange.DeleteUser;
import io.balsa.kv.store.auth.AuthChange.Disable;
import io.balsa.kv.store.auth.AuthChange.Enable;
import io.balsa.kv.store.auth.AuthChange.GrantPermission;
import io.balsa.kv.store.auth.AuthChange.GrantRole;
import io.balsa.kv.store.auth.AuthChange.InitTokenKey;
import io.balsa.kv.store.auth.AuthChange.RevokePermission;
import io.balsa.kv.store.auth.AuthChange.RevokeRole;
import io.balsa.kv.store.auth.AuthChange.RotateTokenKey;
import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Problem;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Applies one change to an [AuthState], following etcd's rules.
public final class AuthEdit {
    /// Maximum number of users, of roles, and of permissions per role. Part of the format.
    public static final int ENTRIES_MAX = 10_000;

    private final SortedMap<String, User> users;
    private final SortedMap<String, AuthRole> roles;
    private final long revision;
    private final TokenExtensions tokenExtensions;
    private boolean isEnabled;
    private Bytes tokenKey;

    public AuthEdit(AuthState before) {
        users = new TreeMap<>(before.users());
        roles = new TreeMap<>(before.roles());
        revision = before.revision() + 1;
        isEnabled = before.isEnabled();
        tokenKey = before.tokenKey();
        tokenExtensions = before.tokenExtensions();
    }

    /// The state after the change.
    public AuthState result() {
        var edited = new AuthState(isEnabled, revision, tokenKey, users, roles);
        return new AuthState(edited, tokenExtensions);
    }

    /// Applies the change and returns null, or returns why it is rejected. Call at most once.
    public @Nullable Problem apply(AuthChange change) {
        return switch (change) {
            case Enable(var key) -> enable(key);
            case RotateTokenKey(var key) -> rotateTokenKey(key);
            case InitTokenKey(var key) -> initTokenKey(key);
            case Disable _ -> {
                // As in etcd, no token survives a time without authentication.
                if (isEnabled) {
                    endLogins();
                }
                isEnabled = false;
                yield null;
            }
            case AddUser(var name, var hash) -> addUser(name, hash);
            case DeleteUser(var name) -> deleteUser(name);
            case ChangePassword(var name, var hash) -> changePassword(name, hash);
            case GrantRole(var user, var role) -> grantRole(user, role);
            case RevokeRole(var user, var role) -> revokeRole(user, role);
            case AddRole(var name) -> addRole(name);
            case DeleteRole(var name) -> deleteRole(name);
            case GrantPermission(var role, var permission) -> grant(role, permission);
            case RevokePermission revocation -> revoke(revocation);
        };
    }

    private @Nullable Problem enable(Bytes key) {
        var root = users.get(AuthState.ROOT);
        if (root == null) {
            return Problem.ROOT_USER_MISSING;
        }
        if (!root.roles().contains(AuthRole.ROOT)) {
            return Problem.ROOT_ROLE_MISSING;
        }
        tokenKey = isEnabled ? tokenKey : key;
        isEnabled = true;
        return initTokenKey(key);
    }

    private @Nullable Problem initTokenKey(Bytes key) {
        tokenKey = tokenKey.isEmpty() ? key : tokenKey;
        return null;
    }

    private @Nullable Problem rotateTokenKey(Bytes key) {
        tokenKey = key;
        endLogins();
        return null;
    }

    /// Bumping the password revisions invalidates all tokens, and the principals that they gave.
    private void endLogins() {
        users.replaceAll(
                (name, user) -> new User(name, user.passwordHash(), revision, user.roles()));
    }

    private @Nullable Problem addUser(String name, String hash) {
        if (name.isEmpty()) {
            return Problem.USER_EMPTY;
        }
        if (users.containsKey(name)) {
            return Problem.USER_EXISTS;
        }
        if (users.size() >= ENTRIES_MAX) {
            return Problem.TOO_MANY_USERS;
        }
        users.put(name, new User(name, hash, revision, new TreeSet<>()));
        return null;
    }

    private @Nullable Problem deleteUser(String name) {
        if (isEnabled && name.equals(AuthState.ROOT)) {
            return Problem.INVALID_AUTH_MANAGEMENT;
        }
        return users.remove(name) == null ? Problem.USER_NOT_FOUND : null;
    }

    private @Nullable Problem changePassword(String name, String hash) {
        var user = users.get(name);
        if (user == null) {
            return Problem.USER_NOT_FOUND;
        }
        users.put(name, new User(name, hash, revision, user.roles()));
        return null;
    }

    private @Nullable Problem grantRole(String name, String role) {
        var user = users.get(name);
        if (user == null) {
            return Problem.USER_NOT_FOUND;
        }
        if (!role.equals(AuthRole.ROOT) && !roles.containsKey(role)) {
            return Problem.ROLE_NOT_FOUND;
        }
        var more = new TreeSet<>(user.roles());
        more.add(role);
        users.put(name, user.withRoles(more));
        return null;
    }

    private @Nullable Problem revokeRole(String name, String role) {
        if (isEnabled && name.equals(AuthState.ROOT) && role.equals(AuthRole.ROOT)) {
            return Problem.INVALID_AUTH_MANAGEMENT;
        }
        var user = users.get(name);
        if (user == null) {
            return Problem.USER_NOT_FOUND;
        }
        var fewer = new TreeSet<>(user.roles());
        if (!fewer.remove(role)) {
            return Problem.ROLE_NOT_GRANTED;
        }
        users.put(name, user.withRoles(fewer));
        return null;
    }

    private @Nullable Problem addRole(String name) {
        if (name.isEmpty()) {
            return Problem.ROLE_EMPTY;
        }
        if (roles.containsKey(name)) {
            return Problem.ROLE_EXISTS;
        }
        if (roles.size() >= ENTRIES_MAX) {
            return Problem.TOO_MANY_USERS;
        }
        roles.put(name, new AuthRole(name, List.of()));
        return null;
    }

    private @Nullable Problem deleteRole(String name) {
        if (isEnabled && name.equals(AuthRole.ROOT)) {
            return Problem.INVALID_AUTH_MANAGEMENT;
        }
        if (roles.remove(name) == null) {
            return Problem.ROLE_NOT_FOUND;
        }
        users.replaceAll((_, user) -> {
            if (!user.roles().contains(name)) {
                return user;
            }
            var fewer = new TreeSet<>(user.roles());
            fewer.remove(name);
            return user.withRoles(fewer);
        });
        return null;
    }

    private @Nullable Problem grant(String name, Permission permission) {
        var role = roles.get(name);
        if (role == null) {
            return Problem.ROLE_NOT_FOUND;
        }
        if (permission.keys().isEmpty()) {
            return Problem.INVALID_AUTH_MANAGEMENT;
        }
        if (role.permissions().size() >= ENTRIES_MAX) {
            return Problem.TOO_MANY_USERS;
        }
        roles.put(name, role.with(permission));
        return null;
    }

    private @Nullable Problem revoke(RevokePermission revocation) {
        var role = roles.get(revocation.role());
        if (role == null) {
            return Problem.ROLE_NOT_FOUND;
        }
        var less = role.without(revocation.keys());
        if (less.permissions().size() == role.permissions().size()) {
            return Problem.PERMISSION_NOT_GRANTED;
        }
        roles.put(role.name(), less);
        return null;
    }
}
