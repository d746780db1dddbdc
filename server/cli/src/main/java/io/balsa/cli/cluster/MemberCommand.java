package io.balsa.cli.cluster;

import io.balsa.cli.cluster.MemberIds.MemberAddressConverter;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.Promotion;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa member`: the membership changes of `balsa cluster`, under etcdctl's names.
@Command(
        name = "member",
        description = "Lists, adds, promotes and removes members.",
        subcommands = {
            MemberCommand.AddLearnerCommand.class,
            MemberCommand.PromoteCommand.class,
            MemberCommand.RemoveCommand.class
        })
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

    /// `balsa cluster add-learner`.
    @Command(
            name = "add-learner",
            aliases = "add",
            description = {
                "Adds a learner (a non-voting member) and waits until it has caught up.",
                "If the member is already a learner, updates its address."
            })
    public static final class AddLearnerCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                paramLabel = "ID=HOST:PORT",
                converter = MemberAddressConverter.class,
                description = "The member's id and peer address.")
        private MemberAddress member = MemberAddress.of(0);

        @Option(
                names = "--promote",
                description = "Promote it to voter as soon as it has caught up.")
        private boolean isPromoted;

        @Option(names = "--no-wait", description = "Do not wait for it to catch up.")
        private boolean isNoWait;

        @Option(
                names = "--catch-up-timeout",
                defaultValue = "60s",
                converter = DurationConverter.class,
                paramLabel = "DURATION",
                description = "How long to wait for it to catch up (default: ${DEFAULT-VALUE}).")
        private Duration catchUpTimeout = Duration.ZERO;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var promotion = isPromoted ? Promotion.AUTOMATIC : Promotion.MANUAL;
                var membership =
                        client.admin("adding", admin -> admin.addLearner(member, promotion));
                if (!isNoWait) {
                    var catchUp = new LearnerCatchUpWait(client, member.id(), isPromoted);
                    membership = catchUp.await(catchUpTimeout);
                }
                command.getOut()
                        .print(
                                MembershipFormatter.membership(
                                        membership, options.output(OutputFormat.TABLE)));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }
    }

    /// `balsa cluster promote`.
    @Command(
            name = "promote",
            description = "Promotes learners to voters once they have caught up.")
    public static final class PromoteCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(arity = "1..*", paramLabel = MemberIds.LABEL, description = "Learners.")
        private List<String> learners = List.of();

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var ids = MemberIds.of(client, learners);
                MembershipChangeChecks.promotion(
                        client, MembershipChangeChecks.poll(client, options.timeout()), ids);
                var membership = client.admin("promoting", admin -> admin.promote(ids));
                command.getOut()
                        .print(
                                MembershipFormatter.membership(
                                        membership, options.output(OutputFormat.TABLE)));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }
    }

    /// `balsa cluster remove`.
    @Command(
            name = "remove",
            description = {
                "Removes voters or learners permanently: their ids are never reused.",
                "A removed leader transfers leadership first. Stop the processes afterwards."
            })
    public static final class RemoveCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(arity = "1..*", paramLabel = MemberIds.LABEL, description = "Members.")
        private List<String> members = List.of();

        @Option(
                names = "--force",
                description =
                        "If the remaining voters have no quorum, wait for one instead of failing.")
        private boolean isForced;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var ids = MemberIds.of(client, members);
                var membership =
                        client.admin(
                                "removing",
                                admin -> isForced ? admin.removeWhenSafe(ids) : admin.remove(ids));
                command.getOut()
                        .print(
                                MembershipFormatter.membership(
                                        membership, options.output(OutputFormat.TABLE)));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }
    }
}
