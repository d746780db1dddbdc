package io.balsa.server.port.http;

/// An invalid request. The message says why.
public final class BadRequest extends Exception {
    private static final long serialVersionUID = 1;

    public BadRequest(String message) {
        super(message, null, false, false);
    }
}
