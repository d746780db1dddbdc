package io.balsa.cli.terminal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.util.Locale;

/// Reads and writes the ids of leases as `etcdctl` does: hexadecimal.
public final class LeaseIdConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            var id = Long.parseUnsignedLong(text, 16);
            if (id != 0) {
                return id;
            }
        } catch (NumberFormatException _) {
            // The message below says it.
        }
        throw new TypeConversionException(
                "'%s' is not the id of a lease, such as 694d81417acd4a07".formatted(text));
    }

    /// The text of an id.
    public static String text(long id) {
        return String.format(Locale.ROOT, "%016x", id);
    }
}
