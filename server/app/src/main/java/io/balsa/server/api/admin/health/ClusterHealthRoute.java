package io.balsa.server.api.admin.health;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;

import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.service.health.HealthMonitor;

import java.io.UncheckedIOException;
import java.util.concurrent.CompletionStage;

/// `GET /cluster/health`: `balsa.v1.ClusterHealth` as JSON. The status is always 200.
record ClusterHealthRoute(HealthMonitor health) implements HttpHandler {
    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var json =
                JsonFormat.printer()
                        .preservingProtoFieldNames()
                        .alwaysPrintFieldsWithNoPresence()
                        .omittingInsignificantWhitespace();
        try {
            return completedStage(HttpResponse.json(200, json.print(health.verdict())));
        } catch (InvalidProtocolBufferException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
