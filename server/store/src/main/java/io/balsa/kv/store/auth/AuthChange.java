package io.balsa.kv.store.auth;

import io.balsa.kv.store.auth.AuthRole.Permission;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

/// A change to users, roles or authentication settings.
public sealed interface AuthChange {
    /// Enables authentication. Requires a user `root` with the role `root`. If it was disabled,
    /// this also acts as [RotateTokenKey].
    ///
    /// @param tokenKey the secret that signs tokens
    record Enable(Bytes tokenKey) implements AuthChange {
        /// Omits the secret, to keep it out of logs.
        @Override
        public String toString() {
            return "Enable";
        }
    }

    /// Replaces the token signing key. This invalidates all tokens, including those of open
    /// streams.
    record RotateTokenKey(Bytes tokenKey) implements AuthChange {
        @Override
        public String toString() {
            return "RotateTokenKey";
        }
    }

    /// Sets the token signing key if there is none.
    record InitTokenKey(Bytes tokenKey) implements AuthChange {
        @Override
        public String toString() {
            return "InitTokenKey";
        }
    }

    /// Disables authentication. Users and roles are retained.
    record Disable() implements AuthChange {}

    /// Adds a user.
    ///
    /// @param passwordHash empty for none
    record AddUser(String name, String passwordHash) implements AuthChange {
        @Override
        public String toString() {
            return "AddUser " + name;
        }
    }

    record DeleteUser(String name) implements AuthChange {}

    /// Changes a user's password and invalidates their tokens.
    ///
    /// @param passwordHash empty for none
    record ChangePassword(String name, String passwordHash) implements AuthChange {
        @Override
        public String toString() {
            return "ChangePassword " + name;
        }
    }

    record GrantRole(String user, String role) implements AuthChange {}

    record RevokeRole(String user, String role) implements AuthChange {}

    record AddRole(String name) implements AuthChange {}

    /// Deletes a role and revokes it from all users.
    record DeleteRole(String name) implements AuthChange {}

    /// Grants a permission to a role, replacing any permission for the same key range.
    record GrantPermission(String role, Permission permission) implements AuthChange {}

    /// Revokes a role's permission for exactly this key range.
    record RevokePermission(String role, KeyRange keys) implements AuthChange {}
}
