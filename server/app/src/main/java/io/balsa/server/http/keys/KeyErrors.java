package io.balsa.server.http.keys;

import io.balsa.server.group.RequestFailure;
import io.balsa.server.group.RequestFailure.Outcome;
import io.balsa.server.http.HttpResponse;
import io.balsa.server.http.Json;

/// `{"error":"…"}` with a status for the kind of failure. If the request was accepted first, also
/// says whether it may have been carried out.
final class KeyErrors {

    private KeyErrors() {}

    static HttpResponse response(int status, RequestFailure failure) {
        return Json.response(
                status,
                body -> {
                    body.put("error", failure.getMessage());
                    if (failure.outcome() != Outcome.REFUSED) {
                        body.put("may_have_happened", failure.mayHaveHappened());
                    }
                });
    }
}
