package io.balsa.simulator.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.service.join.ClusterJoin;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Carries the requests of a joining process to the members' peer ports.
///
/// @param lossRate the share of requests that are lost, and the share of responses
public record JoinNetwork(SimulatedCluster cluster, RandomGenerator random, double lossRate)
        implements ClusterJoin.Network {
    private static final long TIMEOUT_NANOS = MILLISECONDS.toNanos(600);

    @Override
    public CompletableFuture<JoinResponse> call(Address peer, JoinRequest request) {
        var response = new CompletableFuture<JoinResponse>();
        var time = cluster.world().time();
        time.after(
                TIMEOUT_NANOS, () -> response.completeExceptionally(new IOException("timed out")));
        transmit(() ->
                cluster.members().stream()
                        .filter(member ->
                                member.isUp() && member.config().node().advertised().equals(peer))
                        .forEach(member -> serve(member.running(), request, response)));
        return response;
    }

    private void serve(
            Incarnation member, JoinRequest request, CompletableFuture<JoinResponse> response) {
        member.process()
                .execute(() -> {
                    var _ =
                            member.joins()
                                    .serve(request, "anonymous at a joining process")
                                    .thenAccept(
                                            result -> transmit(() -> response.complete(result)));
                });
    }

    private void transmit(Runnable arrival) {
        if (random.nextDouble() >= lossRate) {
            cluster.world().time().after(cluster.hardware().network().draw(random), arrival);
        }
    }
}
