package io.balsa.examples.matching.http;

/// The request is invalid. The message says why.
final class BadRequest extends Exception {
    private static final long serialVersionUID = 1;

    BadRequest(String message) {
        super(message);
    }
}
