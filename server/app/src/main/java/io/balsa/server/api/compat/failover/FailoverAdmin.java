package io.balsa.server.api.compat.failover;

import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.net.http.MemberIds;
import io.balsa.server.service.membership.ClusterChange;
import io.balsa.server.service.membership.ClusterChange.AddLearner;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.Request;

import java.util.Map;
import java.util.TreeMap;

/// `POST /admin/…`: changes the cluster. The response is `{"Ok":null}` when the change is complete.
record FailoverAdmin(MembershipRequests changes, LocalMember self) {

    /// Bootstraps a single-member cluster. The body is ignored.
    Request<HttpResponse> init(HttpRequest request) {
        return changes.bootstrap(new TreeMap<>(Map.of(self.id(), self.peerAddress().toString())))
                .map(FailoverAdmin::done);
    }

    /// `{"node_id":2,"addr":"127.0.0.1:22380"}`, the peer address. Completes when the new member is
    /// up to date.
    Request<HttpResponse> addLearner(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var member = MemberIds.of(fields.node("node_id"));
        var address = fields.text("addr");
        fields.finish();
        return changes.request(
                        new AddLearner(member, address, false, AddLearner.DEFAULT_TIMEOUT_NANOS)
                                .unconditional())
                .map(FailoverAdmin::done);
    }

    /// `{"voters":[1,2,3]}`. All other voters are removed.
    Request<HttpResponse> changeMembership(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var voters = MemberIds.voters(fields.node("voters"));
        var retain = fields.flag("retain", false);
        fields.finish();
        return changes.request(new ClusterChange.ReplaceVoters(voters, retain).unconditional())
                .map(FailoverAdmin::done);
    }

    private static HttpResponse done(MembershipEntry entry) {
        return Json.response(200, body -> body.putNull("Ok"));
    }
}
