package io.balsa.cli.cluster;

import io.balsa.cli.cluster.MemberNames.MemberAddressConverter;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.MemberAddress;
import io.balsa.client.admin.Membership;
import io.balsa.client.admin.Promotion;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.List;

/// `balsa member`.
@Command(name = "member", description = "Lists, adds, promotes, moves and removes members.")
public final class MemberCommand {
    @Command(name = "list", description = "Lists the members with their names and URLs.")
    void list(@Mixin ClientCommandOptions options) {
        var client = options.client();
        var json = OutputJson.object();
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

    @Command(
            name = "add",
            description = {
                "Adds a learner (a non-voting member) and waits until it has caught up.",
                "If the member is already a learner, updates its address."
            })
    void add(
            @Parameters(
                            paramLabel = "ID=HOST:PORT",
                            converter = MemberAddressConverter.class,
                            description = "The member's id and peer address.")
                    MemberAddress member,
            @Option(
                            names = "--promote",
                            description = "Promote it to voter as soon as it has caught up.")
                    boolean isPromoted,
            @Mixin CatchUpOptions catchUp,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var promotion = isPromoted ? Promotion.AUTOMATIC : Promotion.MANUAL;
        var added = client.admin("adding", admin -> admin.addLearner(member, promotion));
        MembershipFormatter.print(catchUp.await(client, added, member.id(), isPromoted), options);
    }

    @Command(
            name = "promote",
            description = "Promotes learners to voters once they have caught up.")
    void promote(
            @Parameters(arity = "1..*", paramLabel = MemberNames.LABEL, description = "Learners.")
                    List<String> learners,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var ids = MemberNames.of(client, learners);
        MembershipChangeChecks.promotion(
                client, MembershipChangeChecks.poll(client, options.timeout()), ids);
        MembershipFormatter.print(client.admin("promoting", admin -> admin.promote(ids)), options);
    }

    @Command(
            name = "move",
            description = {
                "Updates the peer addresses of members, and waits until they respond there.",
                "First restart them at the new addresses with their data; they keep their ids."
            })
    void move(
            @Parameters(
                            arity = "1..*",
                            paramLabel = "ID=HOST:PORT",
                            converter = MemberAddressConverter.class,
                            description = "Members with their new addresses.")
                    List<MemberAddress> members,
            @Mixin CatchUpOptions catchUp,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var membership = client.admin("moving", admin -> admin.move(members));
        for (var member : members) {
            membership = catchUp.await(client, membership, member.id(), false);
        }
        MembershipFormatter.print(membership, options);
    }

    @Command(
            name = "remove",
            description = {
                "Removes voters or learners permanently: their ids are never reused.",
                "A removed leader transfers leadership first. Stop the processes afterwards."
            })
    void remove(
            @Parameters(arity = "1..*", paramLabel = MemberNames.LABEL, description = "Members.")
                    List<String> members,
            @Option(
                            names = "--force",
                            description =
                                    "If the remaining voters have no quorum, wait for"
                                            + " one instead of failing.")
                    boolean isForced,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var ids = MemberNames.of(client, members);
        var membership =
                client.admin(
                        "removing",
                        admin -> isForced ? admin.removeWhenSafe(ids) : admin.remove(ids));
        MembershipFormatter.print(membership, options);
    }

    /// Whether and how long to wait for members that a command has added or moved.
    static final class CatchUpOptions {
        @Option(names = "--no-wait", description = "Do not wait for the member to catch up.")
        private boolean isNoWait;

        @Option(
                names = "--catch-up-timeout",
                defaultValue = "60s",
                converter = DurationConverter.class,
                paramLabel = "DURATION",
                description =
                        "How long to wait for a member to catch up (default: ${DEFAULT-VALUE}).")
        private Duration timeout = Duration.ZERO;

        /// The membership after the wait.
        Membership await(CommandLineClient client, Membership changed, long id, boolean isToVote) {
            return isNoWait ? changed : new LearnerCatchUpWait(client, id, isToVote).await(timeout);
        }
    }
}
