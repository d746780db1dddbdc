package io.balsa.cli.cluster;

import io.balsa.cli.cluster.MemberNames.MemberAddressConverter;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.MemberStatus;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Comparator;
import java.util.List;

/// `balsa cluster`.
@Command(
        name = "cluster",
        description = "Bootstraps a cluster, transfers its leadership, and follows its changes.")
public final class ClusterCommand {
    @Command(
            name = "init",
            description = {
                "Bootstraps a cluster on the member given by --endpoints, which must not"
                        + " belong to one.",
                "The initial voters are the listed members, or that member alone."
            })
    void init(
            @Parameters(
                            arity = "0..*",
                            paramLabel = "ID=HOST:PORT",
                            converter = MemberAddressConverter.class,
                            description =
                                    "The initial voters with their peer addresses,"
                                            + " including that member.")
                    @Nullable List<MemberAddress> members,
            @Mixin ClientCommandOptions options) {
        var endpoints = options.connection().endpoints();
        if (endpoints.size() != 1) {
            throw CommandLineFailure.usage(
                    "init bootstraps the cluster on exactly one member: name it with --endpoints");
        }
        var client = options.client();
        client.awaitAnyMember();
        var first =
                client.admin().init(endpoints.getFirst(), members == null ? List.of() : members);
        MembershipFormatter.print(client.await("bootstrapping the cluster", first), options);
    }

    @Command(
            name = "transfer",
            description = "Transfers leadership to the given voter, or to the most up-to-date one.")
    void transfer(
            @Parameters(
                            arity = "0..1",
                            paramLabel = MemberNames.LABEL,
                            description = "The new leader.")
                    @Nullable String member,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var to = member == null ? 0 : MemberNames.of(client, member);
        MembershipChangeChecks.transfer(
                client, MembershipChangeChecks.poll(client, options.timeout()), to);
        var transfer =
                client.admin(
                        "transferring leadership",
                        admin -> to == 0 ? admin.transfer() : admin.transfer(to));
        var term = transfer.term();
        var leader =
                transfer.leader().isPresent()
                        ? transfer.leader().get().id()
                        : leader(MembershipChangeChecks.poll(client, options.timeout(), term));
        options.print(
                OutputJson.object().put("leader", leader).put("term", term),
                "member %d is the leader, term %d%n".formatted(leader, term));
    }

    /// The former leader knows that it has stepped down, but not always who replaced it.
    private static long leader(ClusterStatus clusterStatus) {
        return clusterStatus.statuses().stream()
                .filter(MemberStatus::hasLeader)
                .max(Comparator.comparingLong(MemberStatus::term))
                .map(MemberStatus::leaderId)
                .orElse(0L);
    }

    @Command(
            name = "watch",
            description = {
                "Streams each member's view of the leader, term, progress and membership.",
                "Runs until Ctrl-C.",
                "Progress updates are rate-limited. With -o json, prints one object per line."
            })
    void watch(
            @Option(
                            names = "--changes",
                            paramLabel = "COUNT",
                            description = "Exit after this many lines (default: never).")
                    @Nullable Long changes,
            @Mixin ClientCommandOptions options)
            throws InterruptedException {
        Arguments.atLeastOne("--changes", changes);
        var client = options.client();
        client.awaitAnyMember();
        new ClusterStatusWatcher(client, options.output())
                .show(changes == null ? Long.MAX_VALUE : changes);
    }
}
