package io.balsa.server.api.keys;

import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.request.RequestFailure.Outcome;

/// `{"error":"…"}` with a status for the kind of failure. If the request had been accepted, it also
/// says whether it may have been applied.
final class KeyErrors {

    private KeyErrors() {}

    static HttpResponse response(int status, RequestFailure failure) {
        return Json.response(
                status,
                body -> {
                    body.put("error", failure.getMessage());
                    if (failure.outcome() != Outcome.REJECTED) {
                        body.put("may_have_happened", failure.mayHaveBeenApplied());
                    }
                });
    }
}
