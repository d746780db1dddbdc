package io.balsa.cli.cluster;

import io.balsa.client.admin.MemberAddress;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads `ID=HOST:PORT`.
final class MemberAddressConverter implements ITypeConverter<MemberAddress> {
    @Override
    public MemberAddress convert(String text) {
        var equals = text.indexOf('=');
        try {
            if (equals > 0 && equals < text.length() - 1) {
                return MemberAddress.of(
                        Long.parseLong(text.substring(0, equals)), text.substring(equals + 1));
            }
        } catch (NumberFormatException _) {
            // The next statement reports it.
        }
        throw new TypeConversionException(
                "'%s' is not a member such as 2=127.0.0.1:2380".formatted(text));
    }
}
