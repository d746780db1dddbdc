package io.balsa.simulator.property.access;

import java.util.SortedSet;

/// What a client has proven about itself.
public sealed interface Credential {
    Credential NONE = new None();
    Credential ADMIN_TOKEN = new AdminToken();

    /// No token, or one that no member has issued.
    record None() implements Credential {
        @Override
        public String toString() {
            return "a client without a valid token";
        }
    }

    record AdminToken() implements Credential {
        @Override
        public String toString() {
            return "the admin token";
        }
    }

    /// A user's token.
    ///
    /// @param epochs the values of [AccessRules.Account#epoch] that it may have been issued for.
    ///   There are several if the account changed during the login
    record Token(String user, SortedSet<Long> epochs) implements Credential {
        @Override
        public String toString() {
            return "%s with a token of auth revision %s".formatted(user, epochs);
        }
    }
}
