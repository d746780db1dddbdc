package io.balsa.server.api.keys;

import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.command.RevisionTimes.Mark;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.time.TimeMarker;

import java.util.ArrayList;
import java.util.List;

/// `POST /storage/times` with `{"revisions":[3]}`: the approximate time of each revision. The
/// response has the form `{"times":[{"after_unix_ms":…,"until_unix_ms":…}]}`.
record RevisionTimesRoute(TimeMarker time) implements HttpApi.Route {
    private static final int REVISIONS_MAX = 1_000;

    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var revisions = revisions(request);
        return Request.of(call -> call.compute(() -> render(revisions)));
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

    /// This member may not have applied a revision yet that another one has shown.
    private HttpResponse render(List<Long> revisions) {
        var times = time.times();
        var later = new Mark(0, times.last().untilMillis(), time.clock().read().millis() + 1);
        return Json.response(
                200,
                body -> {
                    var list = body.putArray("times");
                    for (var revision : revisions) {
                        var mark = requireNonNullElse(times.of(revision), later);
                        var each = list.addObject();
                        if (mark.afterMillis() > 0) {
                            each.put("after_unix_ms", mark.afterMillis());
                        }
                        each.put("until_unix_ms", mark.untilMillis());
                    }
                });
    }
}
