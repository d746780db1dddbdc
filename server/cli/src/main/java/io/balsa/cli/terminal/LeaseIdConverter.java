package io.balsa.cli.terminal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.util.Locale;

/// Parses and formats lease ids in hexadecimal, as `etcdctl` does.
public final class LeaseIdConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            var id = Long.parseUnsignedLong(text, 16);
            if (id != 0) {
                return id;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new TypeConversionException(
                "'%s' is not a lease id such as 694d81417acd4a07".formatted(text));
    }

    /// The text of an id.
    public static String text(long id) {
        return String.format(Locale.ROOT, "%016x", id);
    }
}
