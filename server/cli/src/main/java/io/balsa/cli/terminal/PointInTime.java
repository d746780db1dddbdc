package io.balsa.cli.terminal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;

/// A past state of a cluster, as a user names it.
public sealed interface PointInTime {
    /// For the description of an option.
    String FORMS =
            "an age such as 10m, a time such as 2026-05-01T12:00:00Z or '2026-05-01 14:00' (local"
                    + " time), or a revision";

    record Revision(long revision) implements PointInTime {}

    record Time(Instant time) implements PointInTime {}

    /// Reads one of the [#FORMS].
    final class Converter implements ITypeConverter<PointInTime> {
        /// A time may be from another machine's clock.
        private static final long CLOCK_SKEW_SECONDS = 300;

        @Override
        public PointInTime convert(String text) {
            if (text.matches("[1-9]\\d{0,17}")) {
                return new Revision(Long.parseLong(text));
            }
            Instant time;
            try {
                time = time(text.replace(' ', 'T'));
            } catch (DateTimeParseException | TypeConversionException _) {
                throw new TypeConversionException("'%s' is not %s".formatted(text, FORMS));
            }
            if (time.isAfter(Instant.now().plusSeconds(CLOCK_SKEW_SECONDS))) {
                throw new TypeConversionException(
                        "%s is in the future: check the time zone".formatted(time));
            }
            return new Time(time);
        }

        private static Instant time(String text) {
            if (!text.contains("T")) {
                return Instant.now().minus(new DurationConverter().convert(text));
            }
            return text.matches(".*T.*[Z+-].*")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).atZone(ZoneId.systemDefault()).toInstant();
        }
    }
}
