package io.balsa.cli.cluster;

import io.balsa.cli.cluster.MemberCommand.AddLearnerCommand;
import io.balsa.cli.cluster.MemberCommand.PromoteCommand;
import io.balsa.cli.cluster.MemberCommand.RemoveCommand;
import io.balsa.cli.cluster.MemberIds.MemberAddressConverter;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa cluster`.
@Command(
        name = "cluster",
        description =
                "Shows the cluster's status, changes its membership and transfers leadership.",
        subcommands = {
            StatusCommand.class,
            ClusterCommand.InitCommand.class,
            AddLearnerCommand.class,
            PromoteCommand.class,
            RemoveCommand.class,
            ClusterCommand.MoveCommand.class,
            ClusterCommand.TransferCommand.class,
            ClusterCommand.WatchCommand.class
        })
public final class ClusterCommand {

    /// `balsa cluster init`.
    @Command(
            name = "init",
            description = {
                "Bootstraps a cluster on the member given by --endpoints, which"
                        + " must not belong to one.",
                "The initial voters are the listed members, or that member alone."
            })
    public static final class InitCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                arity = "0..*",
                paramLabel = "ID=HOST:PORT",
                converter = MemberAddressConverter.class,
                description =
                        "The initial voters with their peer addresses, including that member.")
        private List<MemberAddress> members = List.of();

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var endpoints = options.connection().endpoints();
            if (endpoints.size() != 1) {
                throw CommandLineFailure.usage(
                        "init bootstraps the cluster on exactly one member: name it"
                                + " with"
                                + " --endpoints");
            }
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                client.awaitAnyMember();
                var membership =
                        client.await(
                                () -> ProgressBar.Step.of("bootstrapping the cluster"),
                                client.admin().init(endpoints.getFirst(), members));
                command.getOut()
                        .print(
                                MembershipFormatter.membership(
                                        membership, options.output(OutputFormat.TABLE)));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }
    }

    /// `balsa cluster move`.
    @Command(
            name = "move",
            description = {
                "Updates the peer addresses of members, and waits until they respond there.",
                "First restart them at the new addresses with their data; they keep their ids."
            })
    public static final class MoveCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                arity = "1..*",
                paramLabel = "ID=HOST:PORT",
                converter = MemberAddressConverter.class,
                description = "Members with their new addresses.")
        private List<MemberAddress> members = List.of();

        @Option(names = "--no-wait", description = "Do not wait for them to respond.")
        private boolean isNoWait;

        @Option(
                names = "--catch-up-timeout",
                defaultValue = "60s",
                converter = DurationConverter.class,
                paramLabel = "DURATION",
                description = "How long to wait for each member (default: ${DEFAULT-VALUE}).")
        private Duration catchUpTimeout = Duration.ZERO;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var membership = client.admin("moving", admin -> admin.move(members));
                if (!isNoWait) {
                    for (var member : members) {
                        membership =
                                new LearnerCatchUpWait(client, member.id(), false)
                                        .await(catchUpTimeout);
                    }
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

    /// `balsa cluster transfer`.
    @Command(
            name = "transfer",
            description = "Transfers leadership to the given voter, or to the most up-to-date one.")
    public static final class TransferCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(arity = "0..1", paramLabel = MemberIds.LABEL, description = "The new leader.")
        private @Nullable String member;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var to = member == null ? 0 : MemberIds.of(client, member);
                MembershipChangeChecks.transfer(
                        client, MembershipChangeChecks.poll(client, options.timeout()), to);
                var transfer =
                        client.admin(
                                "transferring leadership",
                                admin -> to == 0 ? admin.transfer() : admin.transfer(to));
                var leader =
                        transfer.leader().isPresent()
                                ? transfer.leader().get().id()
                                : leader(
                                        MembershipChangeChecks.poll(
                                                client, options.timeout(), transfer.term()));
                command.getOut().print(text(leader, transfer.term()));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }

        /// The former leader knows that it has stepped down, but not always who replaced it.
        private static long leader(ClusterStatus clusterStatus) {
            return clusterStatus.statuses().stream()
                    .filter(MemberStatus::hasLeader)
                    .max(Comparator.comparingLong(MemberStatus::term))
                    .map(status -> status.leaderId())
                    .orElse(0L);
        }

        private String text(long leader, long term) {
            return switch (options.output(OutputFormat.SIMPLE)) {
                case SIMPLE -> "member %d is the leader, term %d%n".formatted(leader, term);
                case TABLE -> {
                    var table = new Table("leader", "term");
                    table.row(Long.toString(leader), Long.toString(term));
                    yield table.text();
                }
                case JSON ->
                        Json.text(Json.object().put("leader", leader).put("term", term)) + "\n";
            };
        }
    }

    /// `balsa cluster watch`.
    @Command(
            name = "watch",
            description = {
                "Streams each member's view of the leader, term, progress and membership.",
                "Runs until Ctrl-C.",
                "Progress updates are rate-limited. With -o json, prints one object per line."
            })
    public static final class WatchCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Option(
                names = "--changes",
                paramLabel = "COUNT",
                description = "Exit after this many lines (default: never).")
        private long changes = Long.MAX_VALUE;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() throws InterruptedException {
            if (changes < 1) {
                throw CommandLineFailure.usage("--changes must be at least 1, not " + changes);
            }
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                client.awaitAnyMember();
                new ClusterStatusWatcher(
                                client, options.output(OutputFormat.SIMPLE), command.getOut())
                        .show(changes);
                return ExitCode.OK;
            }
        }
    }
}
