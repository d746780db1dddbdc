package io.balsa.cli.lease;

import io.balsa.cli.terminal.DurationConverter;

import picocli.CommandLine.ITypeConverter;

import java.math.BigDecimal;
import java.time.Duration;

/// Parses a TTL, in seconds or with a unit, and formats it in seconds.
final class Ttl implements ITypeConverter<Duration> {
    private final DurationConverter durations = new DurationConverter();

    @Override
    public Duration convert(String text) {
        return durations.convert(text.matches("\\d+") ? text + "s" : text);
    }

    /// Such as `60s` or `1.5s`.
    static String text(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
    }
}
