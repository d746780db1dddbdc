package io.balsa.kv.store.auth;

/// The identity under which a request is made.
public sealed interface Principal {
    Principal ANONYMOUS = new Anonymous();
    Principal CLUSTER = new Cluster();

    /// An unauthenticated client. It may do everything while authentication is disabled, and
    /// nothing while it is enabled.
    record Anonymous() implements Principal {}

    /// An authenticated user.
    ///
    /// @param name never empty
    /// @param passwordRevision of the password that the user authenticated with. The principal
    ///   becomes invalid when the password changes or the name is reused. [#ANY_PASSWORD] for a
    ///   certificate or the admin token, which do not depend on the password
    record User(String name, long passwordRevision) implements Principal {
        public static final long ANY_PASSWORD = 0;

        public User {
            if (name.isEmpty()) {
                throw new IllegalArgumentException("the user name must not be empty");
            }
        }

        /// A user who authenticated without a password.
        public User(String name) {
            this(name, ANY_PASSWORD);
        }
    }

    /// The cluster itself, for internal maintenance. No client credential maps to it.
    record Cluster() implements Principal {}
}
