package io.balsa.server.features.compat.failover;

import static io.balsa.server.port.http.HttpMethod.GET;
import static io.balsa.server.port.http.HttpMethod.POST;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.binding.Json.JsonFields;
import io.balsa.server.api.binding.MemberIds;
import io.balsa.server.api.binding.OwnAddresses;
import io.balsa.server.api.binding.RoleNames;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddLearner;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.ReplicatedStore.IdempotencyToken;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The routes of this family, except `GET /healthz`, which is among the health checks.
public final class FailoverRoutes {
    private FailoverRoutes() {}

    /// Adds the routes.
    ///
    /// @param self the addresses of this member
    /// @param metrics serves `GET /admin/metrics`
    public static void addTo(
            HttpApi api,
            StoreRequests requests,
            MembershipRequests changes,
            OwnAddresses self,
            HttpHandler metrics) {
        var admin = new FailoverAdmin(changes, self);
        api.withErrors(FailoverRoutes::response)
                .on(GET, "/state", new FailoverState(requests.store(), self))
                .on(POST, "/kv/write", new FailoverWrite(requests))
                .on(POST, "/kv/read", new FailoverRead(requests))
                .on(POST, "/admin/init", admin::init)
                .on(POST, "/admin/add-learner", admin::addLearner)
                .on(POST, "/admin/change-membership", admin::changeMembership)
                .onHandler(GET, "/admin/metrics", metrics);
    }

    /// `POST /admin/…`: changes the cluster. The response is `{"Ok":null}` when the change is
    /// complete.
    record FailoverAdmin(MembershipRequests changes, OwnAddresses self) {

        /// Bootstraps a single-member cluster. The body is ignored.
        Request<HttpResponse> init(HttpRequest request) {
            return changes.bootstrap(
                            new TreeMap<>(Map.of(self.id(), self.peerAddress().toString())))
                    .map(FailoverAdmin::done);
        }

        /// `{"node_id":2,"addr":"127.0.0.1:22380"}`, the peer address. Completes when the new
        /// member is up to date.
        Request<HttpResponse> addLearner(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var member = MemberIds.of(fields.node("node_id"));
            var address = fields.text("addr");
            fields.finish();
            return changes.request(
                            new AddLearner(member, address, false, AddLearner.DEFAULT_TIMEOUT_NANOS)
                                    .unconditional())
                    .map(FailoverAdmin::done);
        }

        /// `{"voters":[1,2,3]}`. All other voters are removed.
        Request<HttpResponse> changeMembership(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var voters = MemberIds.voters(fields.node("voters"));
            var retain = fields.flag("retain", false);
            fields.finish();
            return changes.request(new ClusterChange.ReplaceVoters(voters, retain).unconditional())
                    .map(FailoverAdmin::done);
        }

        private static HttpResponse done(MembershipEntry entry) {
            return Json.response(200, body -> body.putNull("Ok"));
        }
    }

    /// `{"Err":"…"}`, or `{"Ok":…}` for success. The text says whether the request may have been
    /// applied.

    private static HttpResponse response(int status, RequestFailure failure) {
        var outcome =
                switch (failure.outcome()) {
                    case REJECTED -> "";
                    case NOT_APPLIED -> "; it was not applied";
                    case UNKNOWN -> "; it may have been applied";
                };
        return Json.response(status, body -> body.put("Err", failure.getMessage() + outcome));
    }

    /// `POST /kv/read` with `{"key":"a"}` returns `{"Ok":{"value":…}}`: null if the key does not
    /// exist, and `value_base64` if the value is not text. A local read, which may be stale.
    record FailoverRead(StoreRequests requests) implements HttpApi.Route {

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var key = fields.bytes("key");
            fields.finish();
            return requests.read(RangeQuery.of(KeyRange.of(key)), Consistency.LOCAL)
                    .map(reply -> render(reply.result()));
        }

        private static HttpResponse render(KvResult result) {
            var keyValues = ((RangeResult) result).keyValues();
            return Json.response(
                    200,
                    body -> {
                        var ok = body.putObject("Ok");
                        if (keyValues.isEmpty()) {
                            ok.putNull("value");
                        } else {
                            Json.put(ok, "value", keyValues.getFirst().value());
                        }
                    });
        }
    }

    /// `GET /state`: the state of this member, its cluster and its store. Works without a leader.
    ///
    /// `kv` contains the first textual key-values, up to a size limit, if the client may read all
    /// keys and the member has caught up since it started. `kv_truncated` says whether there are
    /// more.
    record FailoverState(ReplicatedStore store, OwnAddresses self) implements HttpApi.Route {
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
                        return first.size() < keysMax
                                && bytes[0] <= BYTES_MAX
                                && first.add(keyValue);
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

    /// `POST /kv/write`: sets a key to a string, and returns `{"Ok":{"previous":…}}`.
    ///
    /// ```
    /// {"key":"a","value":"b","serial":7}
    /// {"key":"a","value":"b","serial":7,"session":"s","opens":true,"acknowledged_below":5}
    /// ```
    ///
    /// With a session, a retry with the same serial gets the original response ([SessionSerial]).
    /// Without one, the serial is ignored.
    record FailoverWrite(StoreRequests requests) implements HttpApi.Route {

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var key = fields.bytes("key");
            var put = new Operation.Put(key, fields.bytes("value"), true);
            var once = once(fields);
            fields.finish();
            return requests.write(put, once == null ? null : new IdempotencyToken(once, false))
                    .map(reply -> render(reply.result()));
        }

        private static @Nullable SessionSerial once(JsonFields fields) throws BadRequest {
            if (!fields.has("session")) {
                fields.number("serial", 0);
                return null;
            }
            return new SessionSerial(
                    fields.bytes("session"),
                    fields.number("serial"),
                    fields.flag("opens", true),
                    fields.number("acknowledged_below", 0),
                    fields.number("seen_revision", 0));
        }

        private static HttpResponse render(KvResult result) {
            var previous = ((PutResult) result).previous();
            return Json.response(
                    200,
                    body -> {
                        var ok = body.putObject("Ok");
                        if (previous == null) {
                            ok.putNull("previous");
                        } else {
                            Json.put(ok, "previous", previous.value());
                        }
                    });
        }
    }
}
