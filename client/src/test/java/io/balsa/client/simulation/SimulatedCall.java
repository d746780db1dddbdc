package io.balsa.client.simulation;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.CompactedRevisionException;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletionException;

/// A call of a client at a member. Messages take time, and arrive in order or not at all.
final class SimulatedCall<Q, A> extends ClientCall<Q, A> {
    private static final Metadata.Key<IdempotencyKey> ONCE =
            Metadata.Key.of(
                    "balsa-once-bin",
                    ProtoUtils.metadataMarshaller(IdempotencyKey.getDefaultInstance()));

    private static final long MILLISECOND = 1_000_000;

    /// How often a member polls for changes, and a client for a broken connection.
    private static final long POLL_NANOS = 20 * MILLISECOND;

    private static final int CHANGES_MAX = 100;

    private final SimulatedConnections connections;
    private final ClientProcess client;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final @Nullable MemberApi member;
    private final long breaksAt;
    private @Nullable Listener<A> listener;
    private @Nullable IdempotencyKey once;
    private boolean isClosed;
    private boolean isProgressRequested;
    private long lastArrival;

    SimulatedCall(
            SimulatedConnections connections,
            ClientProcess client,
            MethodDescriptor<Q, A> method,
            CallOptions options) {
        this.connections = connections;
        this.client = client;
        this.method = method;
        this.options = options;
        this.member = connections.anyMember();
        this.breaksAt = now() + connections.lifetime();
    }

    private long now() {
        return connections.world().time().now();
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        this.listener = listener;
        this.once = headers.get(ONCE);
        if (options.getDeadline() != null) { // gRPC's deadline uses the real clock, so simulate it.
            var nanos = connections.world().electionMaxNanos();
            client.startAfter(nanos, () -> close(Status.DEADLINE_EXCEEDED));
        }
        poll();
    }

    /// Notifies the client after a delay if the connection is broken.
    private void poll() {
        if (isBroken()) {
            client.startAfter(connections.delay(), () -> close(Status.UNAVAILABLE));
        } else if (!isClosed && client.isAlive()) {
            connections.world().time().after(POLL_NANOS, this::poll);
        }
    }

    private boolean isBroken() {
        return member == null
                || !member.member().process().isAlive()
                || connections.isDown()
                || now() > breaksAt;
    }

    private void arrive(Runnable arrival) {
        lastArrival = Math.max(lastArrival, now() + connections.delay());
        connections
                .world()
                .time()
                .at(
                        lastArrival,
                        () -> {
                            if (!isBroken()) {
                                arrival.run();
                            }
                        });
    }

    private void respond(Object message) {
        arrive(() ->
                client.reach(() -> {
                    if (!isClosed && listener != null) {
                        @SuppressWarnings("unchecked") // The method says so.
                        var reply = (A) message;
                        listener.onMessage(reply);
                        if (method.getType() == MethodDescriptor.MethodType.UNARY) {
                            close(Status.OK);
                        }
                    }
                }));
    }

    private void close(Status status) {
        if (!isClosed && listener != null) {
            isClosed = true;
            listener.onClose(status, new Metadata());
        }
    }

    @Override
    public void sendMessage(Q message) {
        var reached = member;
        if (reached != null) {
            arrive(() -> reached.member().process().reach(() -> deliver(reached, message)));
        }
    }

    private void deliver(MemberApi reached, Q message) {
        if (message instanceof WatchRequest request && request.hasProgressRequest()) {
            isProgressRequested = reached.bug() != PlantedBug.PROGRESS_IS_HIDDEN;
            return;
        }
        if (method.equals(WatchGrpc.getWatchMethod())) {
            var query = ((WatchRequest) message).getCreateRequest();
            var keys =
                    new KeyRange(
                            MemberApi.bytes(query.getKey()), MemberApi.bytes(query.getRangeEnd()));
            respond(response(reached).setCreated(true).build());
            watch(reached, keys, query.getStartRevision());
            return;
        }
        var _ =
                reached.handle(method, message, once)
                        .whenComplete((reply, failure) -> {
                            if (failure == null) {
                                respond(reply);
                            } else {
                                var status = status(failure);
                                arrive(() -> client.reach(() -> close(status)));
                            }
                        });
    }

    /// Without a leader, the outcome of a write is unknown.
    private static Status status(Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        var status = Status.fromThrowable(cause);
        return status.getCode() == Status.Code.UNKNOWN ? Status.UNAVAILABLE : status;
    }

    /// As with etcd, it has the revision of the store, even if the watch is still behind that.
    private static WatchResponse.Builder response(MemberApi reached) {
        return WatchResponse.newBuilder().setHeader(reached.header(reached.store().revision()));
    }

    private void watch(MemberApi reached, KeyRange keys, long from) {
        if (isClosed || isBroken()) {
            return;
        }
        if (!connections.hasLeader(reached.member())) {
            arrive(() -> client.reach(() -> close(Status.UNAVAILABLE)));
            return;
        }
        var compacted = reached.store().changes().compactedRevision();
        var first =
                reached.bug() == PlantedBug.COMPACTION_IS_HIDDEN ? Math.max(from, compacted) : from;
        try {
            var rest = sendChanges(reached, keys, first);
            connections
                    .world()
                    .time()
                    .after(
                            POLL_NANOS,
                            () ->
                                    reached.member()
                                            .process()
                                            .reach(() -> watch(reached, keys, rest)));
        } catch (CompactedRevisionException _) {
            connections.world().coverage().count("recipes: watches compacted");
            respond(response(reached).setCanceled(true).setCompactRevision(compacted).build());
        }
    }

    /// Returns the next revision to send.
    private long sendChanges(MemberApi reached, KeyRange keys, long from)
            throws CompactedRevisionException {
        var next = from;
        for (var each : reached.store().changes().since(from, CHANGES_MAX)) {
            var response = response(reached);
            for (var change : each.list()) {
                if (keys.contains(change.key())) {
                    var type = change.isDelete() ? Event.EventType.DELETE : Event.EventType.PUT;
                    var keyValue = MemberApi.keyValue(change.keyValue());
                    response.addEvents(Event.newBuilder().setType(type).setKv(keyValue));
                }
            }
            if (response.getEventsCount() > 0) {
                respond(response.build());
            }
            next = each.revision() + 1;
        }
        if (isProgressRequested && next > reached.store().revision()) {
            isProgressRequested = false;
            respond(response(reached).build());
        }
        return next;
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        client.start(() -> close(Status.CANCELLED.withDescription(message)));
    }

    @Override
    public void halfClose() {}

    @Override
    public void request(int count) {}
}
