package io.balsa.server.api.admin;

import io.balsa.raft.model.MemberId;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.Request;

/// `POST /cluster/leader` with `{"member":"2"}`: transfers leadership. Unlike etcd's `MoveLeader`,
/// every member serves it. The id is a string, because JavaScript rounds large numbers.
public record LeadershipRoute(MembershipRequests changes) implements HttpApi.Route {
    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var member = fields.text("member");
        fields.finish();
        return changes.request(new ClusterChange.Transfer(id(member)).unconditional())
                .map(_ -> Json.response(200, body -> body.put("leader", member)));
    }

    private static MemberId id(String text) throws BadRequest {
        try {
            var id = Long.parseLong(text);
            if (id > 0) {
                return MemberId.of(id);
            }
        } catch (NumberFormatException _) {
            // Rejected below.
        }
        throw new BadRequest("\"member\" must be a positive integer in a string, such as \"2\"");
    }
}
