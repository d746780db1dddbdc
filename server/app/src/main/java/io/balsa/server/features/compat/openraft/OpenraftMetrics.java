package io.balsa.server.features.compat.openraft;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.Role;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.binding.RoleNames;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// The state of this member and its cluster, as JSON: `{"Ok":{…}}`. Works without a leader.
public record OpenraftMetrics(Supplier<RaftState> state) implements HttpHandler {
    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var now = state.get();
        return completedStage(Json.response(200, body -> fill(body.putObject("Ok"), now)));
    }

    private static void fill(ObjectNode body, RaftState now) {
        var leader = now.leader();
        body.putObject("running_state").putNull("Ok");
        body.put("id", now.member().value()).put("current_term", now.term());
        var vote = body.putObject("vote");
        OpenraftJson.putLeaderId(vote, now.term(), leader);
        vote.put("committed", leader != null);
        body.put("last_log_index", now.lastEntry().index());
        body.put("local_committed_index", now.commitIndex());
        putApplied(body, now);
        OpenraftJson.putEntry(body, "snapshot", now.log().snapshot(), now);
        OpenraftJson.putEntry(body, "purged", now.log().purged(), now);
        body.put("state", role(now));
        body.put("current_leader", leader == null ? null : leader.value());
        putQuorumAck(body, now);
        putMembership(body.putObject("membership_config"), now.effective(), now);
        putMembership(body.putObject("committed_membership_config"), now.committed(), now);
        putFollowers(body, now);
    }

    /// The term of the applied entry is known only if it is the last entry.
    private static void putApplied(ObjectNode body, RaftState now) {
        var applied = now.appliedIndex();
        if (applied == now.lastEntry().index()) {
            OpenraftJson.putEntry(body, "last_applied", now.lastEntry(), now);
        } else if (applied == 0) {
            body.putNull("last_applied");
        } else {
            var entry = body.putObject("last_applied");
            entry.putNull("leader_id");
            entry.put("index", applied);
        }
    }

    private static String role(RaftState now) {
        var name = RoleNames.name(now);
        return name.equals("PreCandidate") ? "Candidate" : name;
    }

    private static void putQuorumAck(ObjectNode body, RaftState now) {
        var nanos = now.leaderContactAgeNanos();
        if (now.role() instanceof Role.Leader && nanos != Long.MAX_VALUE) {
            body.put("millis_since_quorum_ack", NANOSECONDS.toMillis(nanos));
        } else {
            body.putNull("millis_since_quorum_ack");
        }
    }

    private static void putMembership(ObjectNode body, MembershipEntry entry, RaftState now) {
        OpenraftJson.putEntry(body, "log_id", entry.id(), now);
        OpenraftJson.fillMembership(body.putObject("membership"), entry.membership());
    }

    /// On a leader, the progress of each other member; null on other members.
    private static void putFollowers(ObjectNode body, RaftState now) {
        if (!(now.role() instanceof Role.Leader)) {
            body.putNull("replication");
            body.putNull("heartbeat");
            return;
        }
        var replication = body.putObject("replication");
        var heartbeat = body.putObject("heartbeat");
        now.followers()
                .forEach((member, follower) -> {
                    var matched = follower.matchedIndex();
                    replication.putObject(member.toString()).put("index", matched);
                    var nanos = follower.contactAgeNanos();
                    heartbeat.put(
                            member.toString(),
                            nanos == Long.MAX_VALUE ? null : (Long) NANOSECONDS.toMillis(nanos));
                });
    }

    /// JSON values shared by this family's responses.
    static final class OpenraftJson {
        private OpenraftJson() {}

        /// `{"leader_id":{"term":1,"node_id":1},"index":3}`; null for no entry. The leader of an
        /// earlier term is not known any more, so `node_id` is null then.
        static void putEntry(ObjectNode object, String field, EntryId id, RaftState state) {
            if (id.equals(EntryId.NONE)) {
                object.putNull(field);
                return;
            }
            var leader = state.term() == id.term() ? state.leader() : null;
            var entry = object.putObject(field);
            putLeaderId(entry, id.term(), leader);
            entry.put("index", id.index());
        }

        static void putLeaderId(ObjectNode object, long term, @Nullable MemberId leader) {
            object.putObject("leader_id")
                    .put("term", term)
                    .put("node_id", leader == null ? null : leader.value());
        }

        /// `{"configs":[[1,2,3]],"nodes":{"1":{…}}}`. There are two sets during a change.
        static void fillMembership(ObjectNode object, Membership membership) {
            var configs = object.putArray("configs");
            for (var set : membership.voterSets()) {
                var ids = configs.addArray();
                set.forEach(member -> ids.add(member.value()));
            }
            var nodes = object.putObject("nodes");
            membership
                    .members()
                    .forEach(member -> nodes.set(member.toString(), node(membership, member)));
        }

        /// The peer address, under both the older and the newer field name.
        static ObjectNode node(Membership membership, MemberId member) {
            var address = membership.addresses().getOrDefault(member, "");
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("addr", address)
                    .put("raft_addr", address);
        }

        /// `{"leader_id":1,"leader_node":{…}}`. Both are null if no leader is known.
        static void fillForward(ObjectNode object, RaftState state, @Nullable MemberId leader) {
            object.put("leader_id", leader == null ? null : leader.value());
            object.set(
                    "leader_node",
                    leader == null ? NullNode.instance : node(state.membership(), leader));
        }
    }
}
