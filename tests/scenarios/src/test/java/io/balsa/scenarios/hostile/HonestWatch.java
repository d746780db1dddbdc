package io.balsa.scenarios.hostile;

import io.balsa.scenarios.hostile.Latencies.Due;
import io.balsa.scenarios.hostile.Latencies.Operation;
import io.balsa.scenarios.hostile.Latencies.Phase;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Watches the honest user's puts at one member, and checks that each arrives once and in order.
final class HonestWatch implements StreamObserver<WatchResponse> {
    static final String PREFIX = Dataset.HONEST_PREFIX + "watched/";

    private final Latencies latencies;
    private final Tally violations;
    private final Set<Long> revisions = ConcurrentHashMap.newKeySet();
    private volatile long lastRevision;

    HonestWatch(Latencies latencies, Tally violations) {
        this.latencies = latencies;
        this.violations = violations;
    }

    /// The value of a put, which tells the watch when the put was due.
    static String value(Due due) {
        return due.phase() + " " + due.nanos();
    }

    void start(Channel member, long revision) {
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(Rpc.bytes(PREFIX))
                        .setRangeEnd(Rpc.prefixEnd(PREFIX))
                        .setStartRevision(revision);
        WatchGrpc.newStub(member)
                .watch(this)
                .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    boolean hasSeen(long revision) {
        return revisions.contains(revision);
    }

    @Override
    public void onNext(WatchResponse response) {
        if (response.getCanceled()) {
            violations.add("a watch was canceled: " + response.getCancelReason());
        }
        for (var event : response.getEventsList()) {
            var revision = event.getKv().getModRevision();
            if (revision <= lastRevision) {
                violations.add("a watch event was duplicated or out of order");
            }
            lastRevision = revision;
            revisions.add(revision);
            var value = event.getKv().getValue().toStringUtf8().split(" ", 2);
            latencies.record(
                    Operation.WATCH_EVENT,
                    new Due(Phase.valueOf(value[0]), Long.parseLong(value[1])));
        }
    }

    @Override
    public void onError(Throwable failure) {
        violations.add("a watch stream failed: " + Status.fromThrowable(failure).getCode());
    }

    @Override
    public void onCompleted() {
        violations.add("a watch stream ended");
    }
}
