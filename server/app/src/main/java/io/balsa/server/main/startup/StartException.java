package io.balsa.server.main.startup;

import org.jspecify.annotations.Nullable;

/// A member cannot start. The message has one line per problem, and says what to do.
public final class StartException extends Exception {
    private static final long serialVersionUID = 1;

    public StartException(String message, @Nullable Exception cause) {
        super(message, cause);
    }
}
