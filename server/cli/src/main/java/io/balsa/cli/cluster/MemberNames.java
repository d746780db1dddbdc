package io.balsa.cli.cluster;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.EtcdMember;
import io.balsa.client.admin.MemberAddress;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.util.List;

/// Resolves the members on a command line, which are given by id or by name.
final class MemberNames {
    static final String LABEL = "ID|NAME";

    private MemberNames() {}

    /// @throws CommandLineFailure unless each name is that of exactly one member
    static List<Long> of(CommandLineClient client, List<String> members) {
        return members.stream().map(member -> of(client, member)).toList();
    }

    /// @throws CommandLineFailure unless a name is that of exactly one member
    static long of(CommandLineClient client, String member) {
        if (member.matches("\\d{1,18}")) {
            return Long.parseLong(member);
        }
        var ids =
                client.maintenance("reading", AsyncMaintenance::members).stream()
                        .filter(each -> !member.isEmpty() && each.name().equals(member))
                        .map(EtcdMember::id)
                        .toList();
        if (ids.size() != 1) {
            var problem = ids.isEmpty() ? "no member is" : "several members are";
            throw CommandLineFailure.notFound("%s named '%s'".formatted(problem, member))
                    .hint("'balsa member list' shows the names and ids.");
        }
        return ids.getFirst();
    }

    /// Reads `ID=HOST:PORT`.
    static final class MemberAddressConverter implements ITypeConverter<MemberAddress> {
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
}
