package io.balsa.server.main.config;

import static java.util.stream.Collectors.joining;

import java.util.List;

/// An invalid configuration. The message has one line per problem.
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1;

    @SuppressWarnings("serial") // List.copyOf returns a serializable list.
    private final List<Problem> problems;

    /// One error.
    ///
    /// @param place the file and line, environment variable or option
    /// @param message what is wrong, and how to fix it
    public record Problem(String place, String message) {
        @Override
        public String toString() {
            return place + ": " + message;
        }
    }

    ConfigException(List<Problem> problems) {
        super(problems.stream().map(Problem::toString).collect(joining("\n")));
        this.problems = List.copyOf(problems);
    }

    ConfigException(String place, String message) {
        this(List.of(new Problem(place, message)));
    }

    public List<Problem> problems() {
        return problems;
    }
}
