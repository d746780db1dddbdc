package io.balsa.server.api.keys;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.telemetry.metrics.RevisionTimes;
import io.balsa.server.telemetry.metrics.RevisionTimes.Span;

import java.util.ArrayList;
import java.util.List;

/// `POST /storage/times` with `{"revisions":[3]}`: the approximate time of each revision, as
/// recorded by this member. The response has the form
/// `{"times":[{"after_unix_ms":…,"until_unix_ms":…}]}`.
record RevisionTimesRoute(RevisionTimes times) implements HttpApi.Route {
    private static final int REVISIONS_MAX = 1_000;

    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var revisions = revisions(request);
        return Request.of(
                call -> call.compute(() -> render(revisions.stream().map(times::of).toList())));
    }

    private static List<Long> revisions(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var wanted = fields.node("revisions");
        fields.finish();
        var revisions = new ArrayList<Long>();
        wanted.forEach(each -> revisions.add(each.asLong(0)));
        if (!wanted.isArray() || revisions.size() > REVISIONS_MAX || revisions.contains(0L)) {
            throw new BadRequest(
                    "\"revisions\" must be a list of at most %d revisions"
                            .formatted(REVISIONS_MAX));
        }
        return revisions;
    }

    private static HttpResponse render(List<Span> found) {
        return Json.response(
                200,
                body -> {
                    var list = body.putArray("times");
                    for (var time : found) {
                        var each = list.addObject();
                        if (time.after() > 0) {
                            each.put("after_unix_ms", time.after());
                        }
                        each.put("until_unix_ms", time.until());
                    }
                });
    }
}
