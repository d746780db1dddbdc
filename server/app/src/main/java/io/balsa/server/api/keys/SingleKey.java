package io.balsa.server.api.keys;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.Consistency;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;

import java.util.Base64;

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
                Base64.getEncoder().encodeToString(result.keyValues().getFirst().value().array());
        return Json.response(200, body -> body.put("value", value));
    }

    /// `POST`: sets the key to the bytes of the body.
    Request<HttpResponse> put(HttpRequest request) {
        var key = request.variable("key");
        return requests.write(
                        new Operation.Put(Bytes.of(key), Bytes.copyOf(request.body()), false), null)
                .map(_ -> message("Key '%s' updated successfully".formatted(key)));
    }

    /// `DELETE`: deletes the key. It is no error if the key does not exist.
    Request<HttpResponse> delete(HttpRequest request) {
        var key = request.variable("key");
        return requests.write(new Operation.DeleteRange(KeyRange.of(Bytes.of(key)), false), null)
                .map(_ -> message("Key '%s' deleted successfully".formatted(key)));
    }

    private static HttpResponse message(String text) {
        return Json.response(200, body -> body.put("message", text));
    }
}
