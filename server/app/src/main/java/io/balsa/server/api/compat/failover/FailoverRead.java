package io.balsa.server.api.compat.failover;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;

/// `POST /kv/read` with `{"key":"a"}` returns `{"Ok":{"value":…}}`: null if the key does not exist,
/// and `value_base64` if the value is not text. A local read, which may be stale.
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
