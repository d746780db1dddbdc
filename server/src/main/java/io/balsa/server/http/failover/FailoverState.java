package io.balsa.server.http.failover;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KeyValue;
import io.balsa.kv.store.KvResult.RangeResult;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftState;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.http.HttpHandler;
import io.balsa.server.http.HttpRequest;
import io.balsa.server.http.HttpResponse;
import io.balsa.server.http.Json;
import io.balsa.server.http.LocalMember;
import io.balsa.server.http.RoleNames;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// `GET /state`: the state of this member, its group and its store. Works without a leader.
///
/// `kv` contains the first pairs that are text, as many as fit, if the client may read all keys.
/// `kv_truncated` says whether there are more.
final class FailoverState implements HttpHandler {
    private static final int PAIRS_MAX = 1_000;
    private static final int PAIR_BYTES_MAX = 1 << 20;

    private final ReplicatedStore store;
    private final LocalMember self;

    FailoverState(ReplicatedStore store, LocalMember self) {
        this.store = store;
        this.self = self;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var pairsMax = store.readObjections().apply(KeyRange.ALL) == null ? PAIRS_MAX : 0;
        return FailoverErrors.REPLIES.any(
                () -> store.ask(kv -> first(kv, pairsMax), Consistency.LOCAL), this::form);
    }

    private static RangeResult first(KvStore store, int pairsMax) {
        var first = new ArrayList<KeyValue>();
        var bytes = new long[1];
        store.scan(
                KeyRange.ALL,
                pair -> {
                    bytes[0] += pair.bytes();
                    return first.size() < pairsMax && bytes[0] <= PAIR_BYTES_MAX && first.add(pair);
                });
        var count = store.extent().keys();
        return new RangeResult(store.revision(), first, first.size() < count, count);
    }

    private HttpResponse form(RangeResult range) {
        var state = store.state();
        return Json.response(
                200,
                body -> {
                    describe(state, body);
                    body.put("revision", range.revision());
                    var complete = describe(range.pairs(), body.putObject("kv"));
                    body.put("kv_truncated", range.more() || !complete);
                });
    }

    private void describe(RaftState state, ObjectNode body) {
        var leader = state.leader();
        body.put("node_id", self.id().value())
                .put("cluster", self.cluster())
                .put("public_addr", self.peerAddress().toString())
                .put("client_addr", self.clientAddress().get().toString())
                .put("role", RoleNames.name(state))
                .put("current_leader", leader == null ? null : leader.value())
                .put("current_term", state.term())
                .put("last_log_index", state.lastEntry().index())
                .put("commit_index", state.commitIndex())
                .put("last_applied_index", state.appliedIndex());
        addAll(body.putArray("voters"), state.membership().voters());
        addAll(body.putArray("learners"), state.membership().learners());
    }

    private static void addAll(ArrayNode array, Collection<MemberId> members) {
        members.forEach(member -> array.add(member.value()));
    }

    /// Are all of them text and included?
    private static boolean describe(List<KeyValue> pairs, ObjectNode body) {
        var isComplete = true;
        for (var pair : pairs) {
            if (pair.key().isText() && pair.value().isText()) {
                body.put(pair.key().text(), pair.value().text());
            } else {
                isComplete = false;
            }
        }
        return isComplete;
    }
}
