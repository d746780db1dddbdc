package io.balsa.server.api.compat.openraft;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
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

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// Reads the key in the body: `"foo"`. A value that is not text is returned in Base64, in a field
/// whose name ends with `_base64`.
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
        if (!key.isTextual()) {
            throw new BadRequest("the body must be the key as a JSON string, such as \"foo\"");
        }
        return Json.bytes(key, "key");
    }

    private HttpResponse response(KvResult result) {
        var keyValues = ((RangeResult) result).keyValues();
        return Json.response(
                200, body -> render.fill(body, keyValues.isEmpty() ? null : keyValues.getFirst()));
    }
}
