package io.balsa.kv.store.auth;

/// On whose behalf a request is made.
public sealed interface Principal {
    Principal ANONYMOUS = new Anonymous();
    Principal CLUSTER = new Cluster();

    /// A client that has not proved who it is. It may do everything while authentication is
    /// disabled, and nothing while it is enabled.
    record Anonymous() implements Principal {}

    /// An authenticated user.
    ///
    /// @param name never empty
    /// @param passwordRevision of the password that the user has proved to know. The principal is
    ///   void once the user has another one, or the name belongs to another user. [#ANY_PASSWORD]
    ///   for a certificate or the admin token, which do not depend on the password
    record User(String name, long passwordRevision) implements Principal {
        public static final long ANY_PASSWORD = 0;

        public User {
            if (name.isEmpty()) {
                throw new IllegalArgumentException("a user has a name");
            }
        }

        /// A user who has proved who they are without a password.
        public User(String name) {
            this(name, ANY_PASSWORD);
        }
    }

    /// The cluster itself, for its own maintenance. No credential of a client maps to it.
    record Cluster() implements Principal {}
}
