package io.balsa.kv.store.auth;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// A user.
///
/// @param passwordHash empty for a user without a password, who needs a certificate
/// @param passwordRevision the revision of the [AuthState] at which the password was set. Older
///   tokens are invalid
/// @param roles the role names, sorted
public record User(String name, String passwordHash, long passwordRevision, Set<String> roles) {
    public User {
        roles = Collections.unmodifiableSet(new TreeSet<>(roles));
    }

    User withRoles(Set<String> others) {
        return new User(name, passwordHash, passwordRevision, others);
    }

    /// Omits the hash, to keep it out of logs.
    @Override
    public String toString() {
        return "user " + name + roles;
    }
}
