package io.balsa.simulator.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.kernel.lifecycle.PeerNetwork;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Carries the requests of a process to the peer ports of the members.
///
/// @param lossRate the share of requests that are lost, and the share of responses
/// @param caller the machine whose partitions apply; null for none
public record JoinNetwork(
        SimulatedCluster cluster,
        RandomGenerator random,
        double lossRate,
        @Nullable SimulatedServer caller)
        implements PeerNetwork {
    /// A host name for the machines in [SimulatedCluster#listInDns].
    public static final Address DNS_NAME = new Address("members.example.com", 2380);

    private static final long TIMEOUT_NANOS = MILLISECONDS.toNanos(600);

    public JoinNetwork(SimulatedCluster cluster, RandomGenerator random, double lossRate) {
        this(cluster, random, lossRate, null);
    }

    @Override
    public CompletableFuture<SortedMap<String, CompletableFuture<JoinResponse>>> callEach(
            Address name, JoinRequest request) {
        var resolved = name.equals(DNS_NAME) ? cluster.addressesInDns() : List.<Address>of();
        var calls = new TreeMap<String, CompletableFuture<JoinResponse>>();
        for (var address : resolved.isEmpty() ? List.of(name) : resolved) {
            calls.put(address.toString(), call(address, request));
        }
        return completedFuture(calls);
    }

    private CompletableFuture<JoinResponse> call(Address peer, JoinRequest request) {
        var response = new CompletableFuture<JoinResponse>();
        var time = cluster.world().time();
        time.after(
                TIMEOUT_NANOS, () -> response.completeExceptionally(new IOException("timed out")));
        transmit(() ->
                cluster.members().stream()
                        .filter(member -> member.config().node().advertised().equals(peer))
                        .filter(member -> caller == null || !cluster.isCut(caller, member))
                        .forEach(member -> serve(member, request, response)));
        return response;
    }

    private void serve(
            SimulatedServer member, JoinRequest request, CompletableFuture<JoinResponse> response) {
        member.serve(
                request,
                result -> {
                    if (caller == null || !cluster.isCut(member, caller)) {
                        transmit(() -> response.complete(result));
                    }
                });
    }

    private void transmit(Runnable arrival) {
        if (random.nextDouble() >= lossRate) {
            cluster.world().time().after(cluster.hardware().network().draw(random), arrival);
        }
    }
}
