package io.balsa.server.service.join;

/// Why a member without data cannot start. The message says what to do.
public final class JoinFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isRetryable;

    JoinFailure(String message, boolean isRetryable) {
        super(message);
        this.isRetryable = isRetryable;
    }

    boolean isRetryable() {
        return isRetryable;
    }
}
