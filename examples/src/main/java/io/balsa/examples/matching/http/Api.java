package io.balsa.examples.matching.http;

import io.balsa.examples.matching.machine.Command;
import io.balsa.examples.matching.machine.CommandFormat;
import io.balsa.examples.matching.machine.Exchange;
import io.balsa.raft.Consistency;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// The routes. Every member serves all of them, except the two that change the membership, which
/// only the leader serves. Members forward writes to the leader.
///
///     POST /write                {"Set":…}, {"Place":…} or {"Cancel":…}
///     POST /read                 "key": what this member has applied, which may be behind
///     POST /consistent_read      "key": linearizable
///     POST /init                 this member bootstraps a single-member group
///     POST /add-learner          [2,"127.0.0.1:21002"] or {"node_id":2,"addr":"127.0.0.1:22002"}
///     POST /change-membership    [1,2,3]
///     GET  /metrics              Prometheus' text, or JSON where that is accepted
///
/// The keys `orderbook_orders` and `orderbook_sequence` (also `orderbook_sequance`) read the book,
/// and cannot be set. Messages between members use another port.
public final class Api {
    private static final String ORDERS = "orderbook_orders";
    private static final List<String> SEQUENCE =
            List.of("orderbook_sequence", "orderbook_sequance");

    private final Engine engine;
    private final MembershipRoutes members;
    private final MemberMetrics memberMetrics;

    public Api(Engine engine) {
        this.engine = engine;
        this.members = new MembershipRoutes(engine);
        this.memberMetrics = new MemberMetrics(engine);
    }

    record Request(String method, String path, String body, boolean wantsJson) {}

    /// Handles a request, blocking until the group has completed it.
    Response handle(Request request) throws InterruptedException {
        try {
            return switch (request.method() + " " + request.path()) {
                case "POST /write" -> write(request);
                case "POST /read" -> read(request, Consistency.LOCAL);
                case "POST /consistent_read" -> read(request, Consistency.LINEARIZABLE);
                case "POST /init" -> members.init();
                case "POST /add-learner" -> members.addLearner(JsonRequests.json(request.body()));
                case "POST /change-membership" ->
                        members.changeMembership(JsonRequests.json(request.body()));
                case "GET /metrics" -> metrics(request);
                case "POST /raft-append", "POST /raft-vote", "POST /raft-snapshot" ->
                        JsonResponses.failure(
                                404,
                                "members communicate over the peer port, " + engine.raftAddress());
                default ->
                        JsonResponses.failure(
                                404, "no route %s %s".formatted(request.method(), request.path()));
            };
        } catch (BadRequest wrong) {
            return JsonResponses.failure(400, String.valueOf(wrong.getMessage()));
        } catch (ExecutionException failure) {
            return FailureResponses.reply(
                    failure.getCause() == null ? failure : failure.getCause());
        }
    }

    private Response write(Request request)
            throws BadRequest, ExecutionException, InterruptedException {
        var command = JsonRequests.command(JsonRequests.json(request.body()));
        if (command instanceof Command.Set set && isBookKey(set.key())) {
            throw new BadRequest(
                    "the key %s reads the book and cannot be set".formatted(set.key()));
        }
        var applied = engine.node().propose(CommandFormat.encode(command)).get();
        return JsonResponses.outcome(applied.id(), applied.result());
    }

    private static boolean isBookKey(String key) {
        return key.equals(ORDERS) || SEQUENCE.contains(key);
    }

    private Response read(Request request, Consistency consistency)
            throws BadRequest, ExecutionException, InterruptedException {
        var key = JsonRequests.key(JsonRequests.json(request.body()));
        var exchange = engine.exchange();
        if (key.equals(ORDERS)) {
            var orders = query(consistency, exchange::orders).get();
            return JsonResponses.ok(JsonResponses.orders(orders).toString());
        }
        if (SEQUENCE.contains(key)) {
            return JsonResponses.ok(
                    Long.toUnsignedString(query(consistency, exchange::sequence).get()));
        }
        return JsonResponses.ok(query(consistency, () -> text(exchange, key)).get());
    }

    private static String text(Exchange exchange, String key) {
        var value = exchange.value(key);
        return value == null ? "" : value;
    }

    private <T> CompletableFuture<T> query(Consistency consistency, Callable<T> read) {
        return engine.node().read(consistency, read);
    }

    private Response metrics(Request request) throws ExecutionException, InterruptedException {
        return request.wantsJson()
                ? Response.json(200, memberMetrics.json())
                : Response.text(memberMetrics.text());
    }
}
