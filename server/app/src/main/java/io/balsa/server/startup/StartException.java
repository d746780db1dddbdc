package io.balsa.server.startup;

import org.jspecify.annotations.Nullable;

/// Why a member cannot start, in one line that says what to do.
public final class StartException extends Exception {
    private static final long serialVersionUID = 1;

    public StartException(String message, @Nullable Exception cause) {
        super(message, cause);
    }
}
