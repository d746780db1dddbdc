package io.balsa.server.api.admin.health;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.health.ClusterEvents;

import java.util.concurrent.CompletionStage;

/// `GET /cluster/events`: the recent events that this member has observed, newest first.
public record ClusterEventsRoute(ClusterEvents events) implements HttpHandler {
    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return completedStage(
                Json.response(
                        200,
                        body -> {
                            var list = body.putArray("events");
                            for (var event : events.newest()) {
                                list.addObject()
                                        .put("unix_ms", event.unixMillis())
                                        .put("kind", event.kind().name())
                                        .put("member", Long.toString(event.member()))
                                        .put("detail", event.detail());
                            }
                        }));
    }
}
