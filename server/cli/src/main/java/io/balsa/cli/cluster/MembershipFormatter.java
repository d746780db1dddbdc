package io.balsa.cli.cluster;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.Follower;
import io.balsa.client.admin.Member;
import io.balsa.client.admin.MemberStatus.DiskState;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.admin.Membership;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Formats members and memberships as text, tables and JSON.
final class MembershipFormatter {
    private MembershipFormatter() {}

    static String role(Role role) {
        return switch (role) {
            case FOLLOWER -> "Follower";
            case PRE_CANDIDATE -> "PreCandidate";
            case CANDIDATE -> "Candidate";
            case LEADER -> "Leader";
            case LEARNER -> "Learner";
            case NOT_A_MEMBER -> "NotAMember";
            case REMOVED -> "Removed";
            case UNKNOWN -> "Unknown";
        };
    }

    static String disk(DiskState disk) {
        return disk.name().toLowerCase(Locale.ROOT);
    }

    /// Prints the membership after a change.
    static void print(Membership membership, ClientCommandOptions options) {
        options.print(json(membership), members(membership, 0));
    }

    /// One row for each member.
    ///
    /// @param leader the leader whose status this is; 0 if unknown
    static String members(Membership membership, long leader) {
        var table =
                new Table("member", "type", "address", "matched", "last contact", "state", "name");
        for (var member : membership.members()) {
            var id = member.id();
            var name = member.address().name();
            var follower = member.follower();
            table.row(
                    Long.toString(id),
                    type(member),
                    member.address().peerAddress(),
                    follower.map(seen -> Long.toString(seen.matchedIndex())).orElse("-"),
                    follower.map(MembershipFormatter::lastContact).orElse("-"),
                    follower.map(MembershipFormatter::phase).orElse(id == leader ? "leader" : "-"),
                    name.isEmpty() ? "-" : name);
        }
        return table.text();
    }

    private static String type(Member member) {
        if (member.isVoter()) {
            return member.isLearner() ? "voter, leaving" : "voter";
        }
        return member.isPromotable() ? "learner, promotable" : "learner";
    }

    private static String lastContact(Follower follower) {
        if (follower.lastContact().isEmpty()) {
            return "never";
        }
        var millis = follower.lastContact().get().toMillis();
        return millis < 10_000 ? millis + " ms ago" : millis / 1_000 + " s ago";
    }

    private static String phase(Follower follower) {
        return switch (follower.phase()) {
            case PROBING -> "probing";
            case REPLICATING -> "replicating";
            case SNAPSHOT -> "receiving snapshot";
            case ISOLATED -> "isolated";
            case UNKNOWN -> "-";
        };
    }

    static ObjectNode json(Membership membership) {
        var json = OutputJson.object();
        json.putObject("entry")
                .put("term", membership.entry().term())
                .put("index", membership.entry().index());
        json.put("joint", membership.isJoint()).put("committed", membership.isCommitted());
        var members = json.putArray("members");
        for (var member : membership.members()) {
            var object =
                    members.addObject()
                            .put("member", member.id())
                            .put("name", member.address().name())
                            .put("address", member.address().peerAddress())
                            .put("voter", member.isVoter())
                            .put("learner", member.isLearner());
            if (member.follower().isPresent()) {
                var follower = member.follower().get();
                object.put("matched_index", follower.matchedIndex());
                object.put("state", phase(follower));
                if (follower.lastContact().isPresent()) {
                    object.put("last_contact_ms_ago", follower.lastContact().get().toMillis());
                }
            }
        }
        var retired = json.putArray("retired");
        membership.retired().forEach(retired::add);
        return json;
    }

    static List<Long> voters(Membership membership) {
        return ids(membership, Member::isVoter);
    }

    /// The members that receive the log and do not vote.
    static List<Long> learners(Membership membership) {
        return ids(membership, member -> !member.isVoter());
    }

    static String list(List<Long> ids) {
        return ids.isEmpty()
                ? "none"
                : ids.stream().map(id -> Long.toString(id)).collect(Collectors.joining(","));
    }

    private static List<Long> ids(Membership membership, Predicate<Member> which) {
        return membership.members().stream().filter(which).map(member -> member.id()).toList();
    }
}
