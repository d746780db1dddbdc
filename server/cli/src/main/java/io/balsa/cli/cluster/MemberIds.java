package io.balsa.cli.cluster;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.EtcdMember;

import java.util.List;

/// Resolves the members on a command line, which are given by id or by name.
final class MemberIds {
    static final String LABEL = "ID|NAME";

    private MemberIds() {}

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
}
