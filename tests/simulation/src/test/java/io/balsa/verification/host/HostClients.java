package io.balsa.verification.host;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftNode;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.RegisterActionGenerator;
import io.balsa.raft.testkit.simulation.CheckedGroup;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Sends requests to the replicas, and records them in their group's history.
final class HostClients {
    private static final int KEYS = 2;

    private final SimulatedHosts cluster;
    private final RandomGenerator random;
    private int sent;

    HostClients(SimulatedHosts cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
    }

    /// Half of the requests are reads, because a deposed leader must not serve them.
    void sendRandom(SimulatedHost host, GroupId group) {
        var action =
                random.nextBoolean()
                        ? new Action.Get()
                        : RegisterActionGenerator.draw(random, "v" + sent, null);
        var _ = send(host, group, action);
    }

    /// Completes with whether the write was acknowledged.
    CompletableFuture<Boolean> write(SimulatedHost host, GroupId group) {
        return send(host, group, new Action.Put("v" + sent));
    }

    private CompletableFuture<Boolean> send(SimulatedHost host, GroupId group, Action action) {
        var request = new Request(group, "k" + random.nextInt(KEYS), action, ++sent);
        host.reach(request::execute);
        return request.succeeded;
    }

    private final class Request {
        private final GroupId group;
        private final CheckedGroup checked;
        private final String key;
        private final Action action;
        private final int client;
        private final CompletableFuture<Boolean> succeeded = new CompletableFuture<>();

        Request(GroupId group, String key, Action action, int client) {
            this.group = group;
            checked = cluster.group(group);
            this.key = key;
            this.action = action;
            this.client = client;
        }

        void execute(SimulatedHost.Incarnation process) {
            var node = process.host().node(group).orElse(null);
            if (node == null) {
                succeeded.complete(false);
                return;
            }
            var registers = process.registers(group);
            var operation = checked.history().begin(client, key, action, cluster.time().now());
            var response =
                    action instanceof Action.Get
                            ? read(node, registers)
                            : write(node, registers, process);
            var _ =
                    response.whenComplete((result, failure) -> {
                        if (process.isAlive()) {
                            end(operation, result, failure == null ? null : failure.getCause());
                        }
                    });
        }

        private CompletableFuture<Result> read(RaftNode<Result> node, FaultyRegisters registers) {
            var floor = checked.reads().floor();
            var mayLease = cluster.scenario().options().hasLease() && random.nextBoolean();
            return node.read(
                            mayLease ? Consistency.LEASE : Consistency.LINEARIZABLE,
                            () -> registers.read(key))
                    .thenApply(result -> {
                        var state = node.state();
                        checked.reads().checkRead(state.member(), floor, state.appliedIndex());
                        return result;
                    });
        }

        private CompletableFuture<Result> write(
                RaftNode<Result> node,
                FaultyRegisters registers,
                SimulatedHost.Incarnation process) {
            return node.propose(registers.command(key, action))
                    .thenApply(applied -> {
                        if (process.isAlive()) {
                            checked.checker().onAcknowledged(applied.id());
                        }
                        return applied.result();
                    });
        }

        private void end(int operation, Result result, @Nullable Throwable failure) {
            switch (failure) {
                case null -> checked.history().end(operation, result, cluster.time().now());
                case RaftException rejection -> {
                    if (action instanceof Action.Get || !rejection.mayHaveBeenApplied()) {
                        checked.history().discard(operation);
                    }
                }
                case Violation violation -> cluster.report(violation);
                default -> cluster.report(new Violation("OnlyKnownFailures", failure.toString()));
            }
            cluster.note(
                    "requests: "
                            + (failure == null ? "completed" : failure.getClass().getSimpleName()));
            succeeded.complete(failure == null);
        }
    }
}
