package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.AsyncMaintenance;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `balsa member`: the membership changes of `balsa cluster`, under etcdctl's names.
@Command(
        name = "member",
        description = "Lists, adds, promotes and removes members.",
        subcommands = {AddLearnerCommand.class, PromoteCommand.class, RemoveCommand.class})
public final class MemberCommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(name = "list", description = "Lists the members with their names and URLs.")
    void list(@Mixin ClientCommandOptions options) {
        try (var client = options.openClient(spec.commandLine().getErr())) {
            var json = Json.object();
            var all = json.putArray("members");
            var table = new Table("member", "name", "type", "peer URLs", "client URLs");
            for (var member : client.maintenance("reading", AsyncMaintenance::members)) {
                var each = all.addObject().put("member", member.id()).put("name", member.name());
                each.put("learner", member.isLearner());
                member.peerUrls().forEach(each.putArray("peer_urls")::add);
                member.clientUrls().forEach(each.putArray("client_urls")::add);
                table.row(
                        Long.toString(member.id()),
                        member.name(),
                        member.isLearner() ? "learner" : "voter",
                        String.join(",", member.peerUrls()),
                        String.join(",", member.clientUrls()));
            }
            options.print(json, table.text());
        }
    }
}
