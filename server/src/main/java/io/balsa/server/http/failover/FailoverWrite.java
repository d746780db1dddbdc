package io.balsa.server.http.failover;

import io.balsa.kv.store.KvResult;
import io.balsa.kv.store.KvResult.PutResult;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.SessionSerial;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.group.StoreAnswer;
import io.balsa.server.group.WriteNumber;
import io.balsa.server.http.BadRequest;
import io.balsa.server.http.HttpHandler;
import io.balsa.server.http.HttpRequest;
import io.balsa.server.http.HttpResponse;
import io.balsa.server.http.Json;
import io.balsa.server.http.JsonFields;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// `POST /kv/write`: sets a key to a text, and answers `{"Ok":{"previous":…}}`.
///
///     {"key":"a","value":"b","serial":7}
///     {"key":"a","value":"b","serial":7,"session":"s","opens":true,"answered_below":5}
///
/// With a session, a repeated write with the same serial gets the first answer ([SessionSerial]).
/// Without one, the serial is ignored.
final class FailoverWrite implements HttpHandler {
    private final ReplicatedStore store;

    FailoverWrite(ReplicatedStore store) {
        this.store = store;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return FailoverErrors.REPLIES.store(() -> write(request), FailoverWrite::form);
    }

    private CompletableFuture<StoreAnswer> write(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var key = fields.bytes("key");
        var put = new Operation.Put(key, fields.bytes("value"), true);
        var once = once(fields);
        fields.finish();
        return store.write(put, once == null ? null : new WriteNumber(once, false));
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
                fields.number("answered_below", 0),
                fields.number("seen_revision", 0));
    }

    private static HttpResponse form(KvResult result) {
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
