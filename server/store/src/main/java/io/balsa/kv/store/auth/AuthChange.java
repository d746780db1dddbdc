package io.balsa.kv.store.auth;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

/// A change of users and roles.
public sealed interface AuthChange {
    /// Begins to ask for permissions. Needs a user `root` with the role `root`.
    ///
    /// @param tokenKey a secret that signs tokens
    record Enable(Bytes tokenKey) implements AuthChange {
        /// Without the secret, so that it appears in no log.
        @Override
        public String toString() {
            return "Enable";
        }
    }

    /// Replaces the secret that signs tokens. Every token is invalid afterwards, also on streams
    /// that are open.
    record RotateTokenKey(Bytes tokenKey) implements AuthChange {
        @Override
        public String toString() {
            return "RotateTokenKey";
        }
    }

    /// Sets the secret that signs tokens, unless there is one.
    record InitTokenKey(Bytes tokenKey) implements AuthChange {
        @Override
        public String toString() {
            return "InitTokenKey";
        }
    }

    /// Permits everything to everybody. Users and roles stay.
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

    /// Makes the tokens of a user invalid, too.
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

    /// Deletes a role, and takes it from all users.
    record DeleteRole(String name) implements AuthChange {}

    /// Gives a role a permission. It replaces the one for the same keys.
    record GrantPermission(String role, Permission permission) implements AuthChange {}

    /// Takes the permission for exactly these keys from a role.
    record RevokePermission(String role, KeyRange keys) implements AuthChange {}
}
