package io.balsa.server.kernel.request;

import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;

import org.jspecify.annotations.Nullable;

/// A permission that a request needs.
@FunctionalInterface
public interface PermissionCheck {
    /// Any authenticated user.
    PermissionCheck USER = Authorization::checkUser;

    PermissionCheck ROOT = Authorization::checkRoot;

    /// Why `principal` does not have the permission, or null if it does.
    @Nullable Problem check(Authorization authorization, Principal principal);

    /// Permission to read all of these keys.
    static PermissionCheck toRead(KeyRange keys) {
        return (authorization, principal) -> authorization.checkRead(principal, keys);
    }

    /// Permission to execute an operation.
    static PermissionCheck toExecute(Operation operation) {
        return (authorization, principal) -> authorization.check(principal, operation);
    }
}
