package io.balsa.server.config;

/// One mistake in a configuration.
///
/// @param place a file with its line, a variable or an option
/// @param message what is wrong, and what would be right
public record ConfigProblem(String place, String message) {
    @Override
    public String toString() {
        return place + ": " + message;
    }
}
