package io.balsa.server.api.compat.openraft;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import org.jspecify.annotations.Nullable;

/// JSON values shared by this family's responses.
final class OpenraftJson {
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
        return JsonNodeFactory.instance.objectNode().put("addr", address).put("raft_addr", address);
    }

    /// `{"leader_id":1,"leader_node":{…}}`. Both are null if no leader is known.
    static void fillForward(ObjectNode object, RaftState state, @Nullable MemberId leader) {
        object.put("leader_id", leader == null ? null : leader.value());
        object.set(
                "leader_node",
                leader == null ? NullNode.instance : node(state.membership(), leader));
    }
}
