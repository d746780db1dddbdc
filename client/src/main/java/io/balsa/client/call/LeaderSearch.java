package io.balsa.client.call;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.Role;
import io.balsa.wire.v1.StatusRequest;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/// Finds the leader by querying all members concurrently.
///
/// A member without a leader would queue a change, perhaps until it times out. So a change is sent
/// only to a member that claims to be the leader.
final class LeaderSearch {
    private final Connections connections;
    private final List<Endpoint> endpoints;
    private final CompletableFuture<Endpoint> result = new CompletableFuture<>();

    /// Guards the fields below. Not a monitor, because callbacks of the result run under it and may
    /// block.
    private final ReentrantLock lock = new ReentrantLock();

    private final List<String> reports = new ArrayList<>();
    private @Nullable Endpoint best;
    private long bestTerm = -1;
    private boolean hasResponse;
    private int nonMembers;

    private LeaderSearch(Connections connections, List<Endpoint> endpoints) {
        this.connections = connections;
        this.endpoints = endpoints;
    }

    /// Completes with the first member that confirms its leadership. If none can, with the one that
    /// claims it for the highest term. Fails if there is none.
    ///
    /// @param nanos the timeout per member
    /// @throws CallFailure if the client is closed
    static CompletableFuture<Endpoint> among(
            List<Endpoint> endpoints, Connections connections, long nanos) {
        var search = new LeaderSearch(connections, endpoints);
        for (var endpoint : endpoints) {
            var options = CallOptions.DEFAULT.withDeadline(connections.deadlineAfter(nanos));
            ClientCalls.asyncUnaryCall(
                    connections.to(endpoint).newCall(AdminServiceGrpc.getStatusMethod(), options),
                    StatusRequest.getDefaultInstance(),
                    search.new StatusObserver(endpoint));
        }
        return search.result;
    }

    private void onStatus(Endpoint endpoint, MemberStatus status) {
        hasResponse = true;
        if (status.getRole() == Role.ROLE_LEADER) {
            if (status.getTerm() > bestTerm) {
                best = endpoint;
                bestTerm = status.getTerm();
            }
            if (status.getReady()) {
                result.complete(endpoint);
            }
        }
        onLeaderHint(endpoint, status);
    }

    /// If the leader is not among the endpoints, other members may know its address.
    private void onLeaderHint(Endpoint endpoint, MemberStatus status) {
        var leader = status.getLeader();
        if (isNonMember(status)) {
            nonMembers++;
            end("%s does not belong to a cluster".formatted(endpoint));
            return;
        }
        if (!status.hasLeader()) {
            end("%s has no leader".formatted(endpoint));
            return;
        }
        var elsewhere = connections.reachable(leader.getClientAddress());
        if (elsewhere != null && !endpoints.contains(elsewhere) && status.getTerm() > bestTerm) {
            best = elsewhere;
            bestTerm = status.getTerm();
        }
        end("%s reports member %d as the leader".formatted(endpoint, leader.getId()));
    }

    /// Whether the member does not belong to a cluster.
    private static boolean isNonMember(MemberStatus status) {
        return !status.hasLeader()
                && (status.getRole() == Role.ROLE_NOT_A_MEMBER
                        || status.getRole() == Role.ROLE_REMOVED);
    }

    private void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }

    private void end(String report) {
        reports.add(report);
        if (reports.size() < endpoints.size()) {
            return;
        }
        if (best != null) {
            result.complete(best);
        } else {
            result.completeExceptionally(
                    new CallFailure(
                            reason(),
                            "no leader among the endpoints: " + String.join("; ", reports),
                            false));
        }
    }

    private FailureReason reason() {
        if (nonMembers == endpoints.size()) {
            return FailureReason.NOT_A_MEMBER;
        }
        return hasResponse ? FailureReason.NO_LEADER : FailureReason.UNREACHABLE;
    }

    private final class StatusObserver implements StreamObserver<MemberStatus> {
        private final Endpoint endpoint;

        StatusObserver(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void onNext(MemberStatus status) {
            locked(() -> onStatus(endpoint, status));
        }

        @Override
        public void onError(Throwable thrown) {
            locked(() -> end("" + GrpcFailures.of(thrown, endpoint, false).getMessage()));
        }

        @Override
        public void onCompleted() {
            // The response was handled in onNext.
        }
    }
}
