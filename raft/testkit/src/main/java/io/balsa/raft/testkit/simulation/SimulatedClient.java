package io.balsa.raft.testkit.simulation;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.history.History;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.RegisterActionGenerator;
import io.balsa.raft.testkit.property.LocalReadsAreMonotonic;
import io.balsa.raft.testkit.property.ReadsSeeAcknowledgedWrites;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.Fingerprint;
import io.balsa.raft.testkit.world.InjectedReadError;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A simulated client. It sends random requests to random members, one at a time, each with a
/// timeout.
final class SimulatedClient<R> {
    private static final double ELECTION_TIMEOUTS_MAX = 4;

    private final int number;
    private final SimulatedGroup<R> group;
    private final Shared shared;
    private final Scenario scenario;
    private final RandomGenerator random;
    private final Map<String, @Nullable String> seen = new HashMap<>();
    private int sent;
    private boolean isDone;

    /// Shared by all clients.
    record Shared(
            SimulatedTime time,
            History<Action, Result> history,
            ReadsSeeAcknowledgedWrites reads,
            LocalReadsAreMonotonic localReads) {}

    /// One request, until it completes or times out.
    private final class Request {
        final String key;
        final Action action;
        final int entry;
        final Consumer<Boolean> then;
        final long floor = shared.reads().floor();
        boolean isEnded;

        Request(String key, Action action, Consumer<Boolean> then) {
            this.key = key;
            this.action = action;
            this.then = then;
            this.entry = shared.history().begin(number, key, action, shared.time().now());
        }

        /// Ends the request, and records the result in the history.
        void end(String how, boolean hasResponse, Runnable recorder) {
            if (isEnded) {
                return;
            }
            isEnded = true;
            recorder.run();
            group.coverage().count("requests: " + how);
            var fingerprint = Fingerprint.mix(entry, how.hashCode());
            group.trace().note(fingerprint, () -> "client " + number + " " + action + ": " + how);
            then.accept(hasResponse);
        }
    }

    SimulatedClient(
            int number,
            SimulatedGroup<R> group,
            Shared shared,
            Scenario scenario,
            RandomGenerator random) {
        this.number = number;
        this.group = group;
        this.shared = shared;
        this.scenario = scenario;
        this.random = random;
    }

    void begin() {
        shared.time()
                .after(
                        scenario.thinkTime().draw(random),
                        () -> {
                            if (!isDone) {
                                sendRandomRequest();
                            }
                        });
    }

    /// Sends no more requests.
    void end() {
        isDone = true;
    }

    private void sendRandomRequest() {
        var key = "k" + random.nextInt(scenario.keys());
        var value = "c" + number + "-" + sent++;
        var action = RegisterActionGenerator.draw(random, value, seen.get(key));
        var member = group.members().get(random.nextInt(group.members().size()));
        if (random.nextInt(8) == 0) {
            readLocally(member, key);
        }
        submit(member, key, action, unused -> begin());
    }

    /// Sends one request to one member. When it ends, calls `then` with whether there was a
    /// response.
    void submit(SimulatedMember<R> member, String key, Action action, Consumer<Boolean> then) {
        var request = new Request(key, action, then);
        group.trace()
                .note(
                        Fingerprint.mix(member.id().value(), request.entry),
                        () -> "client " + number + " sends " + member.id() + " " + action);
        shared.time().after(timeoutNanos(), () -> request.end("timed out", false, () -> {}));
        shared.time()
                .after(
                        travel(),
                        () -> {
                            var arrived =
                                    member.reach((process, incarnation) ->
                                            send(request, process, incarnation));
                            if (!arrived) {
                                reject(request, "member down");
                            }
                        });
    }

    private void send(
            Request request, SimulatedRuntime process, SimulatedMember.Incarnation<R> incarnation) {
        var registers = incarnation.registers();
        if (request.action instanceof Action.Get) {
            var unused =
                    incarnation
                            .node()
                            .read(drawConsistency(), () -> registers.read(request.key))
                            .whenComplete((response, failure) -> {
                                if (failure == null) {
                                    checkRead(request, incarnation.node());
                                }
                                onResponse(request, process, response, failure);
                            });
        } else {
            var command = registers.command(request.key, request.action);
            var unused =
                    incarnation
                            .node()
                            .propose(command)
                            .whenComplete((applied, failure) -> {
                                if (failure != null || !process.isAlive()) {
                                    onResponse(request, process, null, failure);
                                    return;
                                }
                                group.checker().onAcknowledged(applied.id());
                                var response = registers.toResult(request.action, applied.result());
                                onResponse(request, process, response, null);
                            });
        }
    }

    private Consistency drawConsistency() {
        return scenario.options().hasLease() && random.nextBoolean()
                ? Consistency.LEASE
                : Consistency.LINEARIZABLE;
    }

    /// Reads a member's local state, which may be stale but never wrong.
    private void readLocally(SimulatedMember<R> member, String key) {
        member.reach((process, incarnation) -> {
            var unused =
                    incarnation
                            .node()
                            .readLocal(() -> incarnation.registers().read(key))
                            .whenComplete((read, failure) -> {
                                if (failure == null && process.isAlive()) {
                                    group.coverage().count("local reads");
                                    checkLocalRead(member.id(), read.appliedIndex());
                                }
                            });
        });
    }

    private void checkLocalRead(MemberId member, long applied) {
        try {
            shared.localReads().checkRead(member, applied);
        } catch (Violation violation) {
            group.checker().fail(violation);
        }
    }

    private void checkRead(Request request, Node<R> node) {
        var state = node.state();
        try {
            shared.reads().checkRead(state.member(), request.floor, state.appliedIndex());
        } catch (Violation violation) {
            group.checker().fail(violation);
        }
    }

    private void onResponse(
            Request request,
            SimulatedRuntime process,
            @Nullable Result response,
            @Nullable Throwable failure) {
        if (!process.isAlive()) {
            return;
        }
        if (response != null) {
            shared.time().after(travel(), () -> complete(request, response));
            return;
        }
        var reason = failure instanceof CompletionException ? failure.getCause() : failure;
        if (request.action instanceof Action.Get && isInjectedReadError(reason)) {
            // A state machine with files could not read them; the client tries another member.
            group.coverage().count("reads that met an unreadable disk");
            shared.time().after(travel(), () -> request.end("outcome unknown", false, () -> {}));
        } else if (!(reason instanceof RaftException rejection)) {
            group.checker()
                    .fail(
                            new Violation(
                                    "OnlyKnownFailures", "a client request failed with " + reason));
        } else if (rejection.mayHaveBeenApplied()) {
            shared.time().after(travel(), () -> request.end("outcome unknown", false, () -> {}));
        } else {
            var why = rejection.getClass().getSimpleName();
            shared.time().after(travel(), () -> reject(request, why));
        }
    }

    /// A state machine may wrap the disk's error, also more than once.
    private static boolean isInjectedReadError(@Nullable Throwable failure) {
        return failure instanceof InjectedReadError
                || (failure != null && isInjectedReadError(failure.getCause()));
    }

    private void complete(Request request, Result response) {
        request.end(
                "completed",
                true,
                () -> {
                    shared.history().end(request.entry, response, shared.time().now());
                    if (response instanceof Result.Value(var value)) {
                        seen.put(request.key, value);
                    }
                });
    }

    private void reject(Request request, String why) {
        request.end("rejected: " + why, false, () -> shared.history().discard(request.entry));
    }

    /// Long enough for an election, or very short.
    private long timeoutNanos() {
        var timeouts = random.nextDouble(ELECTION_TIMEOUTS_MAX);
        return (long) (timeouts * scenario.timing().electionMaxNanos());
    }

    private long travel() {
        return new Delay(Scenario.MILLISECOND / 10, Scenario.MILLISECOND).draw(random);
    }
}
