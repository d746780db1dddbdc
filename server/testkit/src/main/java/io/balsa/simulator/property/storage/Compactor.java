package io.balsa.simulator.property.storage;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import java.util.ArrayList;
import java.util.List;

/// An operator at the end of a run, when nothing is faulty. Its methods advance time.
final class Compactor {
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(5);

    private final SimulatedCluster cluster;
    private final SimulatedApiClient client;

    Compactor(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.newClient("last compactor");
    }

    /// A full store rejects it.
    void put(String key, int valueBytes) {
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("storage/" + key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]));
        call(KVGrpc.getPutMethod(), put.build());
    }

    /// The put gives the compaction a new revision, and so the members a reason for a snapshot.
    void compactAndSnapshot() {
        put("last", 0);
        var compaction = CompactionRequest.newBuilder().setRevision(cluster.ledger().revision());
        call(KVGrpc.getCompactMethod(), compaction.build());
        var index = cluster.ledger().lastIndex();
        for (var member : cluster.activeMembers()) {
            var running = member.running();
            var node = running.kernel().node();
            var _ =
                    cluster.world()
                            .runUntil(() -> node.state().appliedIndex() >= index, TIMEOUT_NANOS);
            running.process()
                    .execute(() -> {
                        var _ = node.trigger().snapshot();
                    });
        }
    }

    /// A member of the healthy cluster.
    SimulatedServer member() {
        new EveryoneIsServed(cluster).await(List::of);
        return cluster.activeMembers().getFirst();
    }

    private <Q, A> void call(MethodDescriptor<Q, A> method, Q request) {
        var headers = SimulatedApiClient.headers(cluster.adminToken());
        var ends = new ArrayList<Status>();
        new UnaryCall(client, member().address(), headers, UnaryCall.TIMEOUT_NANOS)
                .send(method, request, (_, status) -> ends.add(status));
        var _ = cluster.world().runUntil(() -> !ends.isEmpty(), TIMEOUT_NANOS);
    }
}
