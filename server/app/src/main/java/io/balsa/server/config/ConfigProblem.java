package io.balsa.server.config;

/// One error in a configuration.
///
/// @param place the file and line, environment variable or option
/// @param message what is wrong, and how to fix it
public record ConfigProblem(String place, String message) {
    @Override
    public String toString() {
        return place + ": " + message;
    }
}
