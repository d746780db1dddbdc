package io.balsa.client.recipes;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The values of a [Configuration], by key without the prefix. If a value cannot be parsed, the
/// accessor throws an [IllegalArgumentException] that names the key.
///
/// @param revision the store revision of these values
public record ConfigurationValues(Map<String, String> values, long revision) {
    /// The raw value; empty if there is none.
    public Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    public String text(String name, String otherwise) {
        return find(name).orElse(otherwise);
    }

    /// A required value.
    ///
    /// @throws IllegalArgumentException if it is missing
    public String required(String name) {
        return find(name).orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    public long number(String name, long otherwise) {
        return read(name, "a whole number", Long::parseLong, otherwise);
    }

    public double decimal(String name, double otherwise) {
        return read(name, "a number", Double::parseDouble, otherwise);
    }

    /// `true` or `false`.
    public boolean flag(String name, boolean otherwise) {
        return read(name, "true or false", ConfigurationValues::parseFlag, otherwise);
    }

    /// A duration in the form of [Duration#parse], such as `PT1.5S`, or in milliseconds.
    public Duration duration(String name, Duration otherwise) {
        return read(
                name, "a duration such as PT1.5S", ConfigurationValues::parseDuration, otherwise);
    }

    /// Parses a value of any other type.
    ///
    /// @param form describes the expected format, for the error message
    /// @param parser throws an exception if the text is invalid
    /// @throws IllegalArgumentException if the parser threw
    public <T> T read(String name, String form, Function<String, T> parser, T otherwise) {
        var value = values.get(name);
        if (value == null) {
            return otherwise;
        }
        try {
            return parser.apply(value);
        } catch (RuntimeException other) {
            throw new IllegalArgumentException(
                    "%s is '%s', not %s".formatted(name, value, form), other);
        }
    }

    private static boolean parseFlag(String value) {
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(value);
        }
        return value.equals("true");
    }

    private static Duration parseDuration(String value) {
        return value.startsWith("P") || value.startsWith("-P")
                ? Duration.parse(value)
                : Duration.ofMillis(Long.parseLong(value));
    }
}
