package io.balsa.server.api.compat.failover;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.net.http.RoleNames;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.CallerContext;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// `GET /state`: the state of this member, its cluster and its store. Works without a leader.
///
/// `kv` contains the first textual key-values, up to a size limit, if the client may read all keys
/// and the member has caught up since it started. `kv_truncated` says whether there are more.
record FailoverState(ReplicatedStore store, LocalMember self) implements HttpApi.Route {
    private static final int KEYS_MAX = 1_000;
    private static final int BYTES_MAX = 1 << 20;

    @Override
    public Request<HttpResponse> request(HttpRequest request) {
        return Request.of(call ->
                store.pinned(() ->
                        store.queryAsCluster(
                                        kv -> first(kv, mayReadAll(kv, call) ? KEYS_MAX : 0),
                                        Consistency.LOCAL)
                                .thenComposeAsync(
                                        range ->
                                                range.keyValues().isEmpty()
                                                        ? completedFuture(render(range))
                                                        : call.encode(() -> render(range)),
                                        call.executor())));
    }

    /// The route is public, so the pipeline has not waited for this member to catch up.
    private boolean mayReadAll(KvStore replica, CallerContext caller) {
        return store.hasCaughtUp()
                && replica.authorization().checkRead(caller.principal(), KeyRange.ALL) == null;
    }

    private static RangeResult first(KvStore store, int keysMax) {
        var first = new ArrayList<KeyValue>();
        var bytes = new long[1];
        store.scan(
                KeyRange.ALL,
                keyValue -> {
                    bytes[0] += keyValue.bytes();
                    return first.size() < keysMax && bytes[0] <= BYTES_MAX && first.add(keyValue);
                });
        var count = store.space().keyStats().keys();
        return new RangeResult(store.revision(), first, first.size() < count, count);
    }

    private HttpResponse render(RangeResult range) {
        var state = store.state();
        return Json.response(
                200,
                body -> {
                    describe(state, body);
                    body.put("revision", range.revision());
                    var complete = describe(range.keyValues(), body.putObject("kv"));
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

    /// Adds the textual key-values, and returns whether that was all of them.
    private static boolean describe(List<KeyValue> keyValues, ObjectNode body) {
        var isComplete = true;
        for (var keyValue : keyValues) {
            if (keyValue.key().isText() && keyValue.value().isText()) {
                body.put(keyValue.key().text(), keyValue.value().text());
            } else {
                isComplete = false;
            }
        }
        return isComplete;
    }
}
