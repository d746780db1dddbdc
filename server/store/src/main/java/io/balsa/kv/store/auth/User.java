package io.balsa.kv.store.auth;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// A user.
///
/// @param passwordHash empty for a user without a password, who needs a certificate
/// @param passwordRevision the revision of the [AuthState] when the password was set. Tokens from
///   before are invalid
/// @param roles the names of the roles, in order
public record User(String name, String passwordHash, long passwordRevision, Set<String> roles) {
    public User {
        roles = Collections.unmodifiableSet(new TreeSet<>(roles));
    }

    User withRoles(Set<String> others) {
        return new User(name, passwordHash, passwordRevision, others);
    }

    /// Without the hash, so that it appears in no log.
    @Override
    public String toString() {
        return "user " + name + roles;
    }
}
