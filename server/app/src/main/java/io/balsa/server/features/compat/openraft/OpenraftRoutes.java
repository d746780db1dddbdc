package io.balsa.server.features.compat.openraft;

import static com.google.common.base.CaseFormat.UPPER_CAMEL;
import static com.google.common.base.CaseFormat.UPPER_UNDERSCORE;

import static io.balsa.server.port.http.HttpMethod.POST;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.binding.Json.JsonFields;
import io.balsa.server.api.binding.MemberIds;
import io.balsa.server.api.binding.OwnAddresses;
import io.balsa.server.features.compat.openraft.OpenraftMetrics.OpenraftJson;
import io.balsa.server.features.compat.openraft.OpenraftRoutes.OpenraftRead.Form;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.AddLearner;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The routes of this family, except `GET /metrics`, which others use, too.
public final class OpenraftRoutes {
    private OpenraftRoutes() {}

    /// Adds the routes.
    ///
    /// @param self the addresses of this member
    public static void addTo(
            HttpApi api, StoreRequests requests, MembershipRequests changes, OwnAddresses self) {
        var versioned = new OpenraftRead(requests, Consistency.LINEARIZABLE, Form.VERSIONED);
        var admin = new OpenraftAdmin(changes, self);
        api.withErrors(new OpenraftErrors(requests.store()::state))
                .on(POST, "/write", new OpenraftWrite(requests))
                .on(POST, "/read", new OpenraftRead(requests, Consistency.LOCAL, Form.TEXT))
                .on(
                        POST,
                        "/consistent_read",
                        new OpenraftRead(requests, Consistency.LINEARIZABLE, Form.TEXT))
                .on(POST, "/linearizable_read", versioned)
                .on(POST, "/follower_read", versioned)
                .on(POST, "/init", admin::init)
                .on(POST, "/add-learner", admin::addLearner)
                .on(POST, "/change-membership", admin::changeMembership);
    }

    /// `POST /init`, `/add-learner` and `/change-membership`, each with the older and the newer
    /// form of the body.
    record OpenraftAdmin(MembershipRequests changes, OwnAddresses self) {
        private static final String FIRST_MEMBERS =
                "the initial members must have the form [[1,\"host:port\"],[2,\"host:port\"]]";

        /// Nothing, `[]` or `{}` for this member alone. For several: `[[1,"host:port"],…]`, or with
        /// `{"raft_addr":"host:port"}` instead of the address.
        Request<HttpResponse> init(HttpRequest request) throws BadRequest {
            return changes.bootstrap(first(request))
                    .map(_ -> Json.response(200, body -> body.putNull("Ok")));
        }

        private SortedMap<MemberId, String> first(HttpRequest request) throws BadRequest {
            var body = Json.value(request.body());
            var members = new TreeMap<MemberId, String>();
            if (body.isValueNode() && !body.isNull()) {
                throw new BadRequest(FIRST_MEMBERS);
            }
            if (body.isEmpty()) {
                members.put(self.id(), self.peerAddress().toString());
                return members;
            }
            for (var entry : body) {
                if (!body.isArray() || !entry.isArray() || entry.size() != 2) {
                    throw new BadRequest(FIRST_MEMBERS);
                }
                members.put(MemberIds.of(entry.get(0)), address(entry.get(1)));
            }
            return members;
        }

        /// `[2,"host:port"]`, `[2,"client host:port","peer host:port"]` or
        /// `{"node_id":2,"api_addr":"…","raft_addr":"host:port"}`. Completes when the new member
        /// has caught up.
        Request<HttpResponse> addLearner(HttpRequest request) throws BadRequest {
            var body = Json.value(request.body());
            var learner = body.isArray() ? older(body) : newer(body);
            return changes.request(learner.unconditional()).map(this::done);
        }

        private static ClusterChange older(JsonNode body) throws BadRequest {
            if (body.size() < 2 || body.size() > 3) {
                throw new BadRequest("a learner must have the form [2,\"host:port\"]");
            }
            return learner(MemberIds.of(body.get(0)), address(body.get(body.size() - 1)));
        }

        private static ClusterChange newer(JsonNode body) throws BadRequest {
            if (!(body instanceof ObjectNode object)) {
                throw new BadRequest(
                        "a learner must have the form [2,\"host:port\"] or"
                                + " {\"node_id\":2,\"raft_addr\":\"host:port\"}");
            }
            var fields = new JsonFields(object);
            var member = MemberIds.of(fields.node("node_id"));
            if (fields.has("api_addr")) {
                fields.text("api_addr");
            }
            var address = fields.has("addr") ? fields.text("addr") : fields.text("raft_addr");
            fields.finish();
            return learner(member, address);
        }

        private static ClusterChange learner(MemberId member, String address) {
            return new AddLearner(member, address, false, AddLearner.DEFAULT_TIMEOUT_NANOS);
        }

        private static String address(JsonNode node) throws BadRequest {
            if (node.isString()) {
                return node.stringValue();
            }
            for (var name : new String[] {"raft_addr", "addr"}) {
                if (node.path(name).isString()) {
                    return node.path(name).stringValue();
                }
            }
            throw new BadRequest(
                    "an address must have the form \"host:port\" or"
                            + " {\"raft_addr\":\"host:port\"}, not "
                            + node);
        }

        /// `[1,2,3]`, or `{"members":[1,2,3],"retain":true}` to keep the others as learners.
        Request<HttpResponse> changeMembership(HttpRequest request) throws BadRequest {
            var body = Json.value(request.body());
            return changes.request(body.isObject() ? retaining(body) : replacing(body, false))
                    .map(this::done);
        }

        private static ClusterChange.Conditional retaining(JsonNode body) throws BadRequest {
            var fields = new JsonFields((ObjectNode) body);
            var members = fields.node("members");
            var retain = fields.flag("retain", false);
            fields.finish();
            return replacing(members, retain);
        }

        private static ClusterChange.Conditional replacing(JsonNode ids, boolean retain)
                throws BadRequest {
            return new ClusterChange.ReplaceVoters(MemberIds.voters(ids), retain).unconditional();
        }

        private HttpResponse done(MembershipEntry entry) {
            return Json.response(
                    200,
                    body -> {
                        var ok = body.putObject("Ok");
                        OpenraftJson.putEntry(ok, "log_id", entry.id(), changes.admin().state());
                        ok.putObject("data").putNull("value");
                        OpenraftJson.fillMembership(ok.putObject("membership"), entry.membership());
                    });
        }
    }

    /// `{"Err":{…}}` with status 200 for every failure that the cluster reports. Only malformed
    /// requests get 400, with plain text.
    record OpenraftErrors(Supplier<RaftState> state) implements HttpApi.ErrorFormat {
        @Override
        public HttpResponse of(int status, RequestFailure failure) {
            if (status == 400) {
                return HttpResponse.text(400, String.valueOf(failure.getMessage()));
            }
            return switch (failure.reason()) {
                case NO_LEADER, NOT_LEADER -> forward(failure);
                default ->
                        named(UPPER_UNDERSCORE.to(UPPER_CAMEL, failure.reason().name()), failure);
            };
        }

        /// The form in which clients of this family expect the leader.
        private HttpResponse forward(RequestFailure failure) {
            return Json.response(
                    200,
                    body -> {
                        var forward = body.putObject("Err").putObject("ForwardToLeader");
                        OpenraftJson.fillForward(forward, state.get(), failure.leader());
                        forward.put("message", failure.getMessage());
                    });
        }

        private static HttpResponse named(String reasonName, RequestFailure failure) {
            return Json.response(
                    200,
                    body ->
                            body.putObject("Err")
                                    .putObject(reasonName)
                                    .put("message", failure.getMessage())
                                    .put("may_have_happened", failure.mayHaveBeenApplied()));
        }
    }

    /// Reads the key in the body: `"foo"`. A value that is not text is returned in Base64, in a
    /// field whose name ends with `_base64`.
    record OpenraftRead(StoreRequests requests, Consistency consistency, Form render)
            implements HttpApi.Route {

        /// The format of the value in the response.
        enum Form {
            /// `{"Ok":"bar"}`, or an empty text if there is no value.
            TEXT {
                @Override
                void fill(ObjectNode body, @Nullable KeyValue keyValue) {
                    Json.put(body, "Ok", keyValue == null ? Bytes.EMPTY : keyValue.value());
                }
            },
            /// `{"Ok":{"value":{"value":"bar","version":7}}}`, or null if there is no value.
            VERSIONED {
                @Override
                void fill(ObjectNode body, @Nullable KeyValue keyValue) {
                    var ok = body.putObject("Ok");
                    if (keyValue == null) {
                        ok.putNull("value");
                    } else {
                        var value = ok.putObject("value");
                        Json.put(value, "value", keyValue.value());
                        value.put("version", keyValue.modRevision());
                    }
                }
            };

            abstract void fill(ObjectNode body, @Nullable KeyValue keyValue);
        }

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            return requests.read(RangeQuery.of(KeyRange.of(key(request.body()))), consistency)
                    .map(found -> response(found.result()));
        }

        private static Bytes key(ByteBuffer body) throws BadRequest {
            var key = Json.value(body);
            if (!key.isString()) {
                throw new BadRequest("the body must be the key as a JSON string, such as \"foo\"");
            }
            return Json.bytes(key, "key");
        }

        private HttpResponse response(KvResult result) {
            var keyValues = ((RangeResult) result).keyValues();
            return Json.response(
                    200,
                    body -> render.fill(body, keyValues.isEmpty() ? null : keyValues.getFirst()));
        }
    }

    /// `POST /write`:
    ///
    /// ```
    /// {"Set":{"key":"foo","value":"bar"}}
    /// {"CompareAndSet":{"key":"foo","expected_version":7,"value":"baz"}}
    /// ```
    ///
    /// A version is the revision of the write that set the value; 0 if there is none. If the
    /// expected version does not match, nothing changes, and the response contains null.
    record OpenraftWrite(StoreRequests requests) implements HttpApi.Route {

        private static final int SMALL_CHARACTERS_MAX = 16 << 10;

        private record ParsedWrite(Operation command, String value) {}

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var wanted = wanted(request);
            // The response echoes the value.
            return requests.write(wanted.command, null)
                    .map(
                            reply -> render(reply, wanted.value),
                            reply ->
                                    reply.isSmall()
                                            && wanted.value.length() <= SMALL_CHARACTERS_MAX);
        }

        private static ParsedWrite wanted(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var isSet = fields.has("Set");
            var name = isSet ? "Set" : "CompareAndSet";
            if (!(fields.node(name) instanceof ObjectNode inner)) {
                throw new BadRequest("\"%s\" must be an object with key and value".formatted(name));
            }
            fields.finish();
            return isSet ? set(new JsonFields(inner)) : compareAndSet(new JsonFields(inner));
        }

        private static ParsedWrite set(JsonFields fields) throws BadRequest {
            var key = fields.bytes("key");
            var value = fields.bytes("value");
            fields.finish();
            return new ParsedWrite(new Operation.Put(key, value, false), value.text());
        }

        private static ParsedWrite compareAndSet(JsonFields fields) throws BadRequest {
            var key = fields.bytes("key");
            var value = fields.bytes("value");
            var expected = Compare.unchangedSince(key, fields.number("expected_version"));
            fields.finish();
            return new ParsedWrite(
                    Operation.Txn.compareAndSet(List.of(expected), key, value), value.text());
        }

        private HttpResponse render(StoreResult reply, String value) {
            return Json.response(
                    200,
                    body -> {
                        var ok = body.putObject("Ok");
                        OpenraftJson.putEntry(ok, "log_id", reply.at(), requests.store().state());
                        fill(ok.putObject("data"), reply.result(), value);
                        ok.putNull("membership");
                    });
        }

        private static void fill(ObjectNode data, KvResult result, String value) {
            if (!(result instanceof TxnResult txn)) {
                data.put("value", value).put("version", result.revision());
            } else if (txn.succeeded()) {
                data.putObject("value").put("value", value).put("version", result.revision());
            } else {
                data.putNull("value");
            }
        }
    }
}
