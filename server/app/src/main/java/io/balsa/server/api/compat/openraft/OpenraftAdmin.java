package io.balsa.server.api.compat.openraft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.JsonFields;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.net.http.MemberIds;
import io.balsa.server.service.membership.ClusterChange;
import io.balsa.server.service.membership.ClusterChange.AddLearner;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.Request;

import java.util.SortedMap;
import java.util.TreeMap;

/// `POST /init`, `/add-learner` and `/change-membership`, each with the older and the newer form of
/// the body.
record OpenraftAdmin(MembershipRequests changes, LocalMember self) {
    private static final String FIRST_MEMBERS =
            "the initial members must have the form [[1,\"host:port\"],[2,\"host:port\"]]";

    /// Nothing, `[]` or `{}` for this member alone. For several: `[[1,"host:port"],…]`, or with
    /// `{"raft_addr":"host:port"}` instead of the address.
    Request<HttpResponse> init(HttpRequest request) throws BadRequest {
        return changes.bootstrap(first(request))
                .map(_ -> Json.response(200, body -> body.putNull("Ok")));
    }

    private SortedMap<MemberId, String> first(HttpRequest request) throws BadRequest {
        var body = Json.value(request.body());
        var members = new TreeMap<MemberId, String>();
        if (body.isValueNode() && !body.isNull()) {
            throw new BadRequest(FIRST_MEMBERS);
        }
        if (body.isEmpty()) {
            members.put(self.id(), self.peerAddress().toString());
            return members;
        }
        for (var entry : body) {
            if (!body.isArray() || !entry.isArray() || entry.size() != 2) {
                throw new BadRequest(FIRST_MEMBERS);
            }
            members.put(MemberIds.of(entry.get(0)), address(entry.get(1)));
        }
        return members;
    }

    /// `[2,"host:port"]`, `[2,"client host:port","peer host:port"]` or
    /// `{"node_id":2,"api_addr":"…","raft_addr":"host:port"}`. Completes when the new member has
    /// caught up.
    Request<HttpResponse> addLearner(HttpRequest request) throws BadRequest {
        var body = Json.value(request.body());
        var learner = body.isArray() ? older(body) : newer(body);
        return changes.request(learner.unconditional()).map(this::done);
    }

    private static ClusterChange older(JsonNode body) throws BadRequest {
        if (body.size() < 2 || body.size() > 3) {
            throw new BadRequest("a learner must have the form [2,\"host:port\"]");
        }
        return learner(MemberIds.of(body.get(0)), address(body.get(body.size() - 1)));
    }

    private static ClusterChange newer(JsonNode body) throws BadRequest {
        if (!(body instanceof ObjectNode object)) {
            throw new BadRequest(
                    "a learner must have the form [2,\"host:port\"] or"
                            + " {\"node_id\":2,\"raft_addr\":\"host:port\"}");
        }
        var fields = new JsonFields(object);
        var member = MemberIds.of(fields.node("node_id"));
        if (fields.has("api_addr")) {
            fields.text("api_addr");
        }
        var address = fields.has("addr") ? fields.text("addr") : fields.text("raft_addr");
        fields.finish();
        return learner(member, address);
    }

    private static ClusterChange learner(MemberId member, String address) {
        return new AddLearner(member, address, false, AddLearner.DEFAULT_TIMEOUT_NANOS);
    }

    private static String address(JsonNode node) throws BadRequest {
        if (node.isTextual()) {
            return node.textValue();
        }
        for (var name : new String[] {"raft_addr", "addr"}) {
            if (node.path(name).isTextual()) {
                return node.path(name).textValue();
            }
        }
        throw new BadRequest(
                "an address must have the form \"host:port\" or"
                        + " {\"raft_addr\":\"host:port\"}, not "
                        + node);
    }

    /// `[1,2,3]`, or `{"members":[1,2,3],"retain":true}` to keep the others as learners.
    Request<HttpResponse> changeMembership(HttpRequest request) throws BadRequest {
        var body = Json.value(request.body());
        return changes.request(body.isObject() ? retaining(body) : replacing(body, false))
                .map(this::done);
    }

    private static ClusterChange.Conditional retaining(JsonNode body) throws BadRequest {
        var fields = new JsonFields((ObjectNode) body);
        var members = fields.node("members");
        var retain = fields.flag("retain", false);
        fields.finish();
        return replacing(members, retain);
    }

    private static ClusterChange.Conditional replacing(JsonNode ids, boolean retain)
            throws BadRequest {
        return new ClusterChange.ReplaceVoters(MemberIds.voters(ids), retain).unconditional();
    }

    private HttpResponse done(MembershipEntry entry) {
        return Json.response(
                200,
                body -> {
                    var ok = body.putObject("Ok");
                    OpenraftJson.putEntry(ok, "log_id", entry.id(), changes.admin().state());
                    ok.putObject("data").putNull("value");
                    OpenraftJson.fillMembership(ok.putObject("membership"), entry.membership());
                });
    }
}
