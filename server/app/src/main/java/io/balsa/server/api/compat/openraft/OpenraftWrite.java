package io.balsa.server.api.compat.openraft;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.JsonFields;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.store.StoreResult;

import java.util.List;

/// `POST /write`:
///
/// ```
/// {"Set":{"key":"foo","value":"bar"}}
/// {"CompareAndSet":{"key":"foo","expected_version":7,"value":"baz"}}
/// ```
///
/// A version is the revision of the write that set the value; 0 if there is none. If the expected
/// version does not match, nothing changes, and the response contains null.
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
                        reply -> reply.isSmall() && wanted.value.length() <= SMALL_CHARACTERS_MAX);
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
