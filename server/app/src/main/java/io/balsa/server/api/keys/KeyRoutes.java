package io.balsa.server.api.keys;

import static io.balsa.server.port.http.HttpMethod.DELETE;
import static io.balsa.server.port.http.HttpMethod.GET;
import static io.balsa.server.port.http.HttpMethod.POST;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.kernel.lease.LeaseRequests;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RequestFailure.Outcome;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// The routes of this family.
///
/// `POST /kv/write` and `POST /kv/read` of the failover family must come first. So the keys `write`
/// and `read` cannot be set with `POST /kv/{key}`; use `POST /kv/write` for them.
public final class KeyRoutes {
    private KeyRoutes() {}

    /// Adds the routes for keys.
    public static void addTo(HttpApi api, StoreRequests requests, LeaseRequests leases) {
        var key = new SingleKey(requests);
        api.withErrors(KeyRoutes::response)
                .on(GET, "/kv/{key}", key::read)
                .on(POST, "/kv/{key}", key::put)
                .on(DELETE, "/kv/{key}", key::delete)
                .on(POST, "/storage/sizes", new KeySizes(requests.store()))
                .on(POST, "/storage/search", new KeySearch(requests.store()))
                .on(GET, "/leases", new LeaseList(leases));
    }

    /// `{"error":"…"}` with a status for the kind of failure. If the request had been accepted, it
    /// also says whether it may have been applied.

    private static HttpResponse response(int status, RequestFailure failure) {
        return Json.response(
                status,
                body -> {
                    body.put("error", failure.getMessage());
                    if (failure.outcome() != Outcome.REJECTED) {
                        body.put("may_have_happened", failure.mayHaveBeenApplied());
                    }
                });
    }

    /// `POST /storage/sizes` with `{"prefixes":["YXBwLw=="]}`, in Base64: the number of keys with
    /// each prefix, and the total size of those keys and their values. The response has the form
    /// `{"sizes":[{"keys":2,"bytes":31}]}`. A local read, which is cheap for any number of keys.
    record KeySizes(ReplicatedStore store) implements HttpApi.Route {
        private static final int PREFIXES_MAX = 1_000;

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var ranges = ranges(request);
            PermissionCheck toReadAll =
                    (authorization, principal) ->
                            authorization.unless(
                                    principal,
                                    user ->
                                            ranges.stream()
                                                    .allMatch(keys ->
                                                            authorization
                                                                    .state()
                                                                    .mayRead(user, keys)));
            return Request.of(call ->
                            store.scan(call, toReadAll, keyValues -> response(keyValues, ranges)))
                    .requiring(toReadAll);
        }

        private static List<KeyRange> ranges(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var prefixes = fields.node("prefixes");
            fields.finish();
            if (!prefixes.isArray()
                    || prefixes.size() > PREFIXES_MAX
                    || !prefixes.valueStream().allMatch(JsonNode::isString)) {
                throw new BadRequest(
                        "\"prefixes\" must be a list of at most %d strings"
                                .formatted(PREFIXES_MAX));
            }
            var ranges = new ArrayList<KeyRange>();
            for (var prefix : prefixes) {
                try {
                    var bytes = Base64.getDecoder().decode(prefix.asString());
                    ranges.add(
                            bytes.length == 0
                                    ? KeyRange.ALL
                                    : KeyRange.prefix(Bytes.owning(bytes)));
                } catch (IllegalArgumentException _) {
                    throw new BadRequest("\"prefixes\" must be in Base64, not " + prefix);
                }
            }
            return ranges;
        }

        private static HttpResponse response(OrderedKeyValues keyValues, List<KeyRange> ranges) {
            return Json.response(
                    200,
                    body -> {
                        var list = body.putArray("sizes");
                        for (var keys : ranges) {
                            list.addObject()
                                    .put("keys", keyValues.count(keys))
                                    .put("bytes", keyValues.bytes(keys));
                        }
                    });
        }
    }

    /// `GET /leases?id=7f&offset=500`: the number of leases whose id in hex contains `id`, and a
    /// page of them with their TTLs and first keys, in Base64. The etcd API would need one request
    /// per lease.
    record LeaseList(LeaseRequests leases) implements HttpApi.Route {
        private static final int LEASES_MAX = 500;
        private static final int KEYS_MAX = 10;

        /// Of all keys on a page.
        private static final int KEY_BYTES_MAX = 1 << 20;

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var id = request.parameter("id").orElse("");
            var offset = request.parameter("offset").orElse("0");
            if (!offset.matches("\\d{1,9}")) {
                throw new BadRequest("offset must be a number of leases, such as 500");
            }
            var page = new LeaseRequests.Page(id, Integer.parseInt(offset), LEASES_MAX);
            // One extra key reveals whether there are more.
            return leases.summary(page, KEYS_MAX + 1).mapLarge(LeaseList::render);
        }

        private static HttpResponse render(LeaseRequests.Summary some) {
            return Json.response(
                    200,
                    body -> {
                        var list = body.put("total", some.total()).putArray("leases");
                        var bytesLeft = KEY_BYTES_MAX;
                        for (var entry : some.leases().entrySet()) {
                            var lease = entry.getValue();
                            var each =
                                    list.addObject()
                                            .put("id", Long.toString(entry.getKey()))
                                            .put("ttl_ms", lease.ttlMillis())
                                            .put("remaining_ms", lease.remainingMillis());
                            var keys = each.putArray("keys");
                            for (var key : lease.keys()) {
                                if (keys.size() == KEYS_MAX || key.size() > bytesLeft) {
                                    break;
                                }
                                bytesLeft -= key.size();
                                keys.add(key.array());
                            }
                            each.put("more", lease.keys().size() > keys.size());
                        }
                    });
        }
    }

    /// The routes below `/kv/{key}`.
    record SingleKey(StoreRequests requests) {

        /// `GET`: responds with `{"value":"…"}`, the value in Base64. Linearizable, or with
        /// `?consistency=local` what this member has applied.
        Request<HttpResponse> read(HttpRequest request) throws BadRequest {
            var key = request.variable("key");
            return requests.read(RangeQuery.of(KeyRange.of(Bytes.of(key))), consistency(request))
                    .map(reply -> value(key, (RangeResult) reply.result()));
        }

        private static Consistency consistency(HttpRequest request) throws BadRequest {
            return switch (request.parameter("consistency").orElse("linearizable")) {
                case "linearizable" -> Consistency.LINEARIZABLE;
                case "local" -> Consistency.LOCAL;
                default -> throw new BadRequest("consistency must be linearizable or local");
            };
        }

        private static HttpResponse value(String key, RangeResult result) {
            if (result.keyValues().isEmpty()) {
                return HttpResponse.error(404, "Key '%s' not found".formatted(key));
            }
            var value =
                    Base64.getEncoder()
                            .encodeToString(result.keyValues().getFirst().value().array());
            return Json.response(200, body -> body.put("value", value));
        }

        /// `POST`: sets the key to the bytes of the body.
        Request<HttpResponse> put(HttpRequest request) {
            var key = request.variable("key");
            return requests.write(
                            new Operation.Put(Bytes.of(key), Bytes.copyOf(request.body()), false),
                            null)
                    .map(_ -> message("Key '%s' updated successfully".formatted(key)));
        }

        /// `DELETE`: deletes the key. It is no error if the key does not exist.
        Request<HttpResponse> delete(HttpRequest request) {
            var key = request.variable("key");
            return requests.write(
                            new Operation.DeleteRange(KeyRange.of(Bytes.of(key)), false), null)
                    .map(_ -> message("Key '%s' deleted successfully".formatted(key)));
        }

        private static HttpResponse message(String text) {
            return Json.response(200, body -> body.put("message", text));
        }
    }
}
