package io.balsa.server.api.admin.audit;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;

import java.util.List;

/// `GET /audit`: the latest lines of this member's audit log, for users with the role `root`.
public record AuditRoute(RecentAuditLines recent) implements HttpApi.Route {

    @Override
    public Request<HttpResponse> request(HttpRequest request) {
        return Request.immediate(recent::newest).mapLarge(AuditRoute::response);
    }

    private static HttpResponse response(List<RecentAuditLines.Line> newest) {
        return Json.response(
                200,
                body -> {
                    body.put("enabled", RecentAuditLines.isOn());
                    var lines = body.putArray("lines");
                    for (var line : newest) {
                        lines.addObject().put("unix_ms", line.millis()).put("text", line.text());
                    }
                });
    }
}
