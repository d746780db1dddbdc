package io.balsa.examples.matching.http;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;

/// The routes for changes of the membership.
final class MembershipRoutes {
    /// The default peer port is the client port plus this offset.
    static final int RAFT_PORT_OFFSET = 1_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// A learner that is at most this many entries behind has caught up.
    private static final long LAG_ENTRIES_MAX = 100;

    private final Engine engine;

    MembershipRoutes(Engine engine) {
        this.engine = engine;
    }

    /// Bootstraps a single-member group.
    Response init() throws ExecutionException, InterruptedException {
        var node = engine.node();
        var self = node.state().member();
        var first =
                Membership.ofVoters(new TreeMap<>(Map.of(self, engine.raftAddress().toString())));
        var unused = node.membership().bootstrap(first).get();
        var ignored = node.await().leader(TIMEOUT).get();
        return JsonResponses.ok(JsonResponses.nothing());
    }

    /// Adds a learner, and waits until it has caught up: `[2,"host:port"]` with its client address,
    /// or `{"node_id":2,"addr":"host:port"}` with its peer address.
    Response addLearner(JsonNode body) throws BadRequest, ExecutionException, InterruptedException {
        var isTuple = body.isArray() && body.size() == 2;
        var id = id(isTuple ? body.get(0) : JsonRequests.required(body, "node_id"));
        var address =
                isTuple
                        ? address(body.get(1), RAFT_PORT_OFFSET)
                        : address(JsonRequests.required(body, "addr"), 0);
        var membership = engine.node().membership();
        var entry = membership.addLearner(id, address.toString(), false).get();
        var unused = membership.awaitCaughtUp(id, LAG_ENTRIES_MAX, TIMEOUT).get();
        return JsonResponses.changed(entry.id(), entry.membership());
    }

    /// Makes the listed members the voters. All other voters are removed permanently.
    Response changeMembership(JsonNode body)
            throws BadRequest, ExecutionException, InterruptedException {
        if (!body.isArray() || body.isEmpty()) {
            throw new BadRequest("a list of member ids was expected");
        }
        var known = engine.node().state().membership().addresses();
        var voters = new TreeMap<MemberId, String>();
        for (var item : body) {
            var id = id(item);
            var address = known.get(id);
            if (address == null) {
                throw new BadRequest(
                        "member %s is not known here: add it as a learner first".formatted(id));
            }
            voters.put(id, address);
        }
        var change = new MembershipChange.ReplaceVoters(voters, false);
        var entry = engine.node().membership().change(change).get();
        return JsonResponses.changed(entry.id(), entry.membership());
    }

    private static MemberId id(JsonNode value) throws BadRequest {
        if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() <= 0) {
            throw new BadRequest("a member id must be a positive integer");
        }
        return MemberId.of(value.longValue());
    }

    private static Address address(JsonNode value, int distance) throws BadRequest {
        try {
            var address = Address.parse(value.asString(""));
            return new Address(address.host(), address.port() + distance);
        } catch (IllegalArgumentException e) {
            throw new BadRequest(String.valueOf(e.getMessage()));
        }
    }
}
