package io.balsa.server.api.keys;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.PermissionCheck;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// `POST /storage/sizes` with `{"prefixes":["YXBwLw=="]}`, in Base64: the number of keys with each
/// prefix, and the total size of those keys and their values. The response has the form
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
                                                        authorization.state().mayRead(user, keys)));
        return Request.of(call ->
                        store.scan(call, toReadAll, keyValues -> response(keyValues, ranges)))
                .requiring(toReadAll);
    }

    private static List<KeyRange> ranges(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var prefixes = fields.node("prefixes");
        fields.finish();
        if (!prefixes.isArray() || prefixes.size() > PREFIXES_MAX) {
            throw new BadRequest(
                    "\"prefixes\" must be a list of at most %d strings".formatted(PREFIXES_MAX));
        }
        var ranges = new ArrayList<KeyRange>();
        for (var prefix : prefixes) {
            try {
                var bytes = Base64.getDecoder().decode(prefix.asText());
                ranges.add(bytes.length == 0 ? KeyRange.ALL : KeyRange.prefix(Bytes.owning(bytes)));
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
