package io.balsa.server.api.compat.failover;

import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.JsonFields;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.store.IdempotencyToken;

import org.jspecify.annotations.Nullable;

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
