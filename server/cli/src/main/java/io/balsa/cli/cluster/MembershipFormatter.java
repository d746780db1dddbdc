package io.balsa.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.wire.v1.DiskState;
import io.balsa.wire.v1.Follower;
import io.balsa.wire.v1.Member;
import io.balsa.wire.v1.Membership;
import io.balsa.wire.v1.Role;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Formats members and memberships as text, tables and JSON.
final class MembershipFormatter {
    private MembershipFormatter() {}

    static String role(Role role) {
        return switch (role) {
            case ROLE_FOLLOWER -> "Follower";
            case ROLE_PRE_CANDIDATE -> "PreCandidate";
            case ROLE_CANDIDATE -> "Candidate";
            case ROLE_LEADER -> "Leader";
            case ROLE_LEARNER -> "Learner";
            case ROLE_NOT_A_MEMBER -> "NotAMember";
            case ROLE_REMOVED -> "Removed";
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> "Unknown";
        };
    }

    static String disk(DiskState disk) {
        return switch (disk) {
            case DISK_STATE_WRITABLE -> "writable";
            case DISK_STATE_FULL -> "full";
            case DISK_STATE_STALLED -> "stalled";
            case UNRECOGNIZED -> "unknown";
        };
    }

    /// The membership after a change.
    static String membership(Membership membership, OutputFormat output) {
        return switch (output) {
            case SIMPLE, TABLE -> members(membership, 0);
            case JSON -> Json.text(json(membership)) + "\n";
        };
    }

    /// One row for each member.
    ///
    /// @param leader the leader whose status this is; 0 if unknown
    static String members(Membership membership, long leader) {
        var table =
                new Table("member", "type", "address", "matched", "last contact", "state", "name");
        for (var member : membership.getMembersList()) {
            var id = member.getAddress().getId();
            var name = member.getAddress().getName();
            var seen = member.hasFollower();
            table.row(
                    Long.toString(id),
                    type(member),
                    member.getAddress().getPeerAddress(),
                    seen ? Long.toString(member.getFollower().getMatchedIndex()) : "-",
                    seen ? lastContact(member.getFollower()) : "-",
                    seen ? phase(member.getFollower()) : id == leader ? "leader" : "-",
                    name.isEmpty() ? "-" : name);
        }
        return table.text();
    }

    private static String type(Member member) {
        if (member.getVoter()) {
            return member.getLearner() ? "voter, leaving" : "voter";
        }
        return member.getPromotable() ? "learner, promotable" : "learner";
    }

    private static String lastContact(Follower follower) {
        if (!follower.hasLastContactMsAgo()) {
            return "never";
        }
        var millis = follower.getLastContactMsAgo();
        return millis < 10_000 ? millis + " ms ago" : millis / 1_000 + " s ago";
    }

    private static String phase(Follower follower) {
        return switch (follower.getPhase()) {
            case PHASE_PROBING -> "probing";
            case PHASE_REPLICATING -> "replicating";
            case PHASE_SNAPSHOT -> "receiving snapshot";
            case PHASE_ISOLATED -> "isolated";
            case PHASE_UNSPECIFIED, UNRECOGNIZED -> "-";
        };
    }

    static ObjectNode json(Membership membership) {
        var json = Json.object();
        json.putObject("entry")
                .put("term", membership.getEntry().getTerm())
                .put("index", membership.getEntry().getIndex());
        json.put("joint", membership.getJoint()).put("committed", membership.getCommitted());
        var members = json.putArray("members");
        for (var member : membership.getMembersList()) {
            var object =
                    members.addObject()
                            .put("member", member.getAddress().getId())
                            .put("name", member.getAddress().getName())
                            .put("address", member.getAddress().getPeerAddress())
                            .put("voter", member.getVoter())
                            .put("learner", member.getLearner());
            if (member.hasFollower()) {
                var follower = member.getFollower();
                object.put("matched_index", follower.getMatchedIndex());
                object.put("state", phase(follower));
                if (follower.hasLastContactMsAgo()) {
                    object.put("last_contact_ms_ago", follower.getLastContactMsAgo());
                }
            }
        }
        var retired = json.putArray("retired");
        membership.getRetiredList().forEach(retired::add);
        return json;
    }

    static List<Long> voters(Membership membership) {
        return ids(membership, Member::getVoter);
    }

    /// The members that receive the log and do not vote.
    static List<Long> learners(Membership membership) {
        return ids(membership, member -> !member.getVoter());
    }

    static String list(List<Long> ids) {
        return ids.isEmpty()
                ? "none"
                : ids.stream().map(id -> Long.toString(id)).collect(Collectors.joining(","));
    }

    private static List<Long> ids(Membership membership, Predicate<Member> which) {
        return membership.getMembersList().stream()
                .filter(which)
                .map(member -> member.getAddress().getId())
                .toList();
    }
}
