package io.balsa.server.api.compat.failover;

import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.request.RequestFailure;

/// `{"Err":"…"}`, or `{"Ok":…}` for success. The text says whether the request may have been
/// applied.
final class FailoverErrors {

    private FailoverErrors() {}

    static HttpResponse response(int status, RequestFailure failure) {
        var outcome =
                switch (failure.outcome()) {
                    case REJECTED -> "";
                    case NOT_APPLIED -> "; it was not applied";
                    case UNKNOWN -> "; it may have been applied";
                };
        return Json.response(status, body -> body.put("Err", failure.getMessage() + outcome));
    }
}
