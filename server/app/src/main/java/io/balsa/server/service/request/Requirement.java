package io.balsa.server.service.request;

import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;

import org.jspecify.annotations.Nullable;

/// A permission that a request needs.
@FunctionalInterface
public interface Requirement {
    /// Any authenticated user.
    Requirement USER = Authorization::checkUser;

    Requirement ROOT = Authorization::checkRoot;

    /// Why `principal` does not have the permission, or null if it does.
    @Nullable Problem check(Authorization authorization, Principal principal);

    /// Permission to read all of these keys.
    static Requirement toRead(KeyRange keys) {
        return (authorization, principal) -> authorization.checkRead(principal, keys);
    }

    /// Permission to execute an operation.
    static Requirement toExecute(Operation operation) {
        return (authorization, principal) -> authorization.check(principal, operation);
    }
}
