package io.balsa.client;

import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.call.GrpcFailures;
import io.balsa.client.call.Results;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/// Renews all of a client's kept leases over a single keep-alive stream, which has a connection of
/// its own.
///
/// If the member does not respond in time, the stream fails over to the next one. The timeouts
/// leave time to try four members before a lease is lost. While there are leases, a timer task runs
/// whenever a renewal or a state change is due.
final class LeaseRenewals {
    private static final Target ANY_MEMBER = new Target.AnyMember();

    /// Leases that are due soon are batched with those that are due now.
    private static final int SOON_SHARE = 30;

    private static final int TIMEOUT_SHARE = 6;

    /// Further renewals wait in the client, where they do not time out. Otherwise a burst would
    /// time out behind itself, and be sent to one member after the other until the leases are lost.
    private static final int IN_FLIGHT_MAX = 1_000;

    /// A closing client gives up once no revocation has completed for this long.
    private static final long REVOCATION_GAP_NANOS_MAX = Duration.ofSeconds(2).toNanos();

    private final CallContext callContext;
    private final ClientRuntime runtime;
    private final Map<Long, CompletableFuture<?>> revocations = new ConcurrentHashMap<>();

    // The fields below are guarded by this.
    private final Set<KeptLease> leases = new LinkedHashSet<>();

    /// Those of the leases that this client has granted. Others may be in use elsewhere.
    private final Set<KeptLease> granted = new LinkedHashSet<>();

    private boolean isClosed;

    /// When the next check is scheduled; null if none is.
    private @Nullable Long nextCheck;

    private @Nullable Stream stream;
    private @Nullable Endpoint next;
    private @Nullable CallFailure lastFailure;
    private int failureCount;
    private long retryAt;

    LeaseRenewals(CallContext callContext) {
        this.callContext = callContext;
        this.runtime = callContext.runtime();
        this.retryAt = runtime.nanoTime();
    }

    /// A check visits all leases, so adding or ending one does not cause a check.
    ///
    /// @param isGranted whether this client has granted it, and so revokes it when it closes
    /// @return completes with the first renewal; fails if the client is closing
    synchronized CompletableFuture<KeptLease> add(KeptLease lease, boolean isGranted) {
        if (isClosed) {
            lease.lose(closed());
            return CompletableFuture.failedFuture(closed());
        }
        leases.add(lease);
        if (isGranted) {
            granted.add(lease);
        }
        Results.ignore(lease.end().whenComplete((response, failure) -> remove(lease)));
        checkAfter(lease.nanosUntilRenewal());
        return lease.begin();
    }

    private synchronized void remove(KeptLease lease) {
        leases.remove(lease);
        granted.remove(lease);
        if (leases.isEmpty()) {
            closeStream();
        }
    }

    /// Other clients may be waiting for this revocation, so it should be sent even if the client is
    /// closed immediately.
    void finishBeforeClosing(long lease, CompletableFuture<?> revocation) {
        revocations.put(lease, revocation);
        Results.ignore(revocation.whenComplete((response, thrown) -> revocations.remove(lease)));
    }

    /// Marks all leases as lost, and then revokes those that this client has granted. Completes on
    /// any thread, when all revocations have ended or they no longer make progress.
    CompletableFuture<Void> close(LongConsumer revoke) {
        var held = loseAll();
        var finished = new CompletableFuture<Void>();
        if (held.isEmpty()) {
            awaitRevocations(finished);
            return finished;
        }
        // The control thread signals the holders first: they must know before anyone succeeds them.
        runtime.control(() -> {
            held.forEach(lease -> revoke.accept(lease.id()));
            awaitRevocations(finished);
        });
        return finished;
    }

    /// Returns the granted leases that had not ended.
    private synchronized List<KeptLease> loseAll() {
        isClosed = true;
        var held = granted.stream().filter(lease -> !lease.hasEnded()).toList();
        var closed = closed();
        leases.forEach(lease -> lease.lose(closed));
        closeStream();
        return held;
    }

    private static CallFailure closed() {
        return new CallFailure(FailureReason.CLOSED, "the client was closed", false);
    }

    private void awaitRevocations(CompletableFuture<Void> finished) {
        var pending = revocations.values().toArray(CompletableFuture<?>[]::new);
        Results.ignore(
                CompletableFuture.allOf(pending)
                        .whenComplete((nothing, thrown) -> finished.complete(null)));
        giveUpIfStalled(pending.length, finished);
    }

    /// The remaining leases are then left to expire.
    private void giveUpIfStalled(int pending, CompletableFuture<Void> finished) {
        if (finished.isDone()) {
            return;
        }
        runtime.controlAfter(
                REVOCATION_GAP_NANOS_MAX,
                () -> {
                    if (revocations.size() >= pending) {
                        finished.complete(null);
                    }
                    giveUpIfStalled(revocations.size(), finished);
                });
    }

    private void check() {
        var nanos = runDue();
        if (leases.isEmpty()) {
            closeStream();
        } else {
            checkAfter(nanos);
        }
    }

    /// If an earlier check is already scheduled, it will reschedule when it runs.
    private void checkAfter(long nanos) {
        var at = runtime.nanoTime() + Math.max(0, nanos);
        if (nextCheck == null || at - nextCheck < 0) {
            nextCheck = at;
            runtime.controlAfter(Math.max(0, nanos), () -> checkAt(at));
        }
    }

    /// Does nothing if an earlier check has superseded this one.
    private synchronized void checkAt(long at) {
        if (nextCheck != null && nextCheck == at) {
            nextCheck = null;
            check();
        }
    }

    /// Does what is due. Returns the time until something is due again.
    private long runDue() {
        for (var lease : leases) {
            if (lease.state() == LeaseState.LOST) {
                lose(lease, notRenewed(lease));
            }
            lease.notifyListener();
        }
        leases.removeIf(KeptLease::hasEnded);
        var renewalTimeout = renewalTimeout();
        if (stream != null && stream.nanosUntilTimeout(renewalTimeout) <= 0) {
            stream.onError(Status.DEADLINE_EXCEEDED.asException());
        }
        if (retryAt - runtime.nanoTime() <= 0 && leases.stream().anyMatch(this::isDue)) {
            renew();
        }
        return nanosUntilNextCheck(renewalTimeout);
    }

    private long nanosUntilNextCheck(long renewalTimeout) {
        var nanos = Long.MAX_VALUE;
        for (var lease : leases) {
            nanos = Math.min(nanos, lease.nanosUntilChange());
            if (!isPending(lease)) {
                var retry = retryAt - runtime.nanoTime();
                nanos = Math.min(nanos, Math.max(lease.nanosUntilRenewal(), retry));
            }
        }
        return stream == null ? nanos : Math.min(nanos, stream.nanosUntilTimeout(renewalTimeout));
    }

    /// The timeout of a renewal, which also caps the backoff between rounds.
    private long renewalTimeout() {
        var attempt = callContext.options().attemptTimeout().toNanos();
        return leases.stream()
                .mapToLong(lease -> lease.ttlNanos() / TIMEOUT_SHARE)
                .reduce(attempt, Math::min);
    }

    private boolean isDue(KeptLease lease) {
        return !isPending(lease) && lease.nanosUntilRenewal() <= 0;
    }

    private boolean isPending(KeptLease lease) {
        return stream != null && stream.isPending(lease);
    }

    private void renew() {
        try {
            var open = stream == null ? open() : stream;
            stream = open;
            leases.stream()
                    .filter(lease -> !isPending(lease))
                    .filter(lease -> lease.nanosUntilRenewal() <= lease.ttlNanos() / SOON_SHARE)
                    .forEach(open::renew);
        } catch (CallFailure closed) {
            leases.forEach(lease -> lease.lose(closed));
        }
    }

    private Stream open() {
        return new Stream(next == null ? callContext.endpointSelector().preferred() : next);
    }

    /// Half-closes the stream. The member still responds to the renewals in flight.
    private void closeStream() {
        var left = stream;
        stream = null;
        if (left != null && !callContext.connections().isClosed()) {
            left.requests.onCompleted();
        }
    }

    @SuppressWarnings("ReferenceEquality") // Failures of abandoned streams are ignored.
    private synchronized void onFailure(Stream failed, CallFailure failure) {
        if (failed != stream) {
            return;
        }
        closeStream();
        lastFailure = failure;
        next = callContext.endpointSelector().next(ANY_MEMBER, failed.endpoint, failure);
        failureCount++;
        var backoff = callContext.options().backoff();
        var delay = callContext.endpointSelector().pauseNanos(ANY_MEMBER, failureCount, backoff);
        if (delay > 0) {
            retryAt = runtime.nanoTime() + Math.min(delay, renewalTimeout());
            callContext.connections().resetBackoff();
        }
        checkAfter(0);
    }

    private void lose(KeptLease lease, CallFailure why) {
        if (!lease.hasEnded()) {
            callContext.log().onLeaseLost(why);
            lease.lose(why);
        }
    }

    private CallFailure notRenewed(KeptLease lease) {
        var why = lastFailure == null ? "" : "; " + lastFailure.getMessage();
        return new CallFailure(
                FailureReason.TIMED_OUT,
                "lease %016x was not renewed in time%s".formatted(lease.id(), why),
                false,
                null,
                lastFailure);
    }

    static CallFailure ended(long id, String who) {
        return new CallFailure(
                FailureReason.NOT_FOUND,
                "%s: lease %016x has expired or was revoked".formatted(who, id),
                false);
    }

    /// @param leases all with the same id
    private record Renewal(long sentAt, Set<KeptLease> leases) {}

    /// The keep-alive stream to one member.
    private final class Stream implements StreamObserver<LeaseKeepAliveResponse> {
        private final Endpoint endpoint;
        private final StreamObserver<LeaseKeepAliveRequest> requests;

        /// Renewals in flight by lease id, oldest first.
        private final Map<Long, Renewal> inFlight = new LinkedHashMap<>();

        private final Set<KeptLease> unsent = new LinkedHashSet<>();

        Stream(Endpoint endpoint) {
            this.endpoint = endpoint;
            var channel = callContext.connections().forRenewals(endpoint);
            var options = CallOptions.DEFAULT.withExecutor(runtime::control);
            var call = channel.newCall(LeaseGrpc.getLeaseKeepAliveMethod(), options);
            this.requests = ClientCalls.asyncBidiStreamingCall(call, this);
        }

        boolean isPending(KeptLease lease) {
            var renewal = inFlight.get(lease.id());
            return unsent.contains(lease) || (renewal != null && renewal.leases().contains(lease));
        }

        void renew(KeptLease due) {
            unsent.add(due);
            sendWhatFits();
        }

        private void sendWhatFits() {
            var oldest = unsent.iterator();
            while (inFlight.size() < IN_FLIGHT_MAX && oldest.hasNext()) {
                var lease = oldest.next();
                oldest.remove();
                if (!lease.hasEnded()) {
                    send(lease);
                }
            }
        }

        private void send(KeptLease due) {
            var renewal = inFlight.get(due.id());
            if (renewal == null) {
                renewal = new Renewal(runtime.nanoTime(), new LinkedHashSet<>());
                inFlight.put(due.id(), renewal);
                requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(due.id()).build());
            }
            renewal.leases().add(due);
        }

        long nanosUntilTimeout(long renewalTimeout) {
            return inFlight.isEmpty()
                    ? Long.MAX_VALUE
                    : inFlight.values().iterator().next().sentAt()
                            + renewalTimeout
                            - runtime.nanoTime();
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            synchronized (LeaseRenewals.this) {
                var renewal = inFlight.remove(response.getID());
                if (renewal == null) {
                    return;
                }
                for (var lease : renewal.leases()) {
                    if (response.getTTL() > 0) {
                        lease.renewed(renewal.sentAt());
                        checkAfter(lease.nanosUntilRenewal()); // It may have been the first.
                    } else {
                        lose(lease, ended(response.getID(), "" + endpoint));
                    }
                }
                if (this == stream) {
                    failureCount = 0;
                    lastFailure = null;
                    callContext.endpointSelector().onSuccess(ANY_MEMBER, endpoint);
                    sendWhatFits();
                }
            }
        }

        @Override
        public void onError(Throwable thrown) {
            onFailure(this, GrpcFailures.of(thrown, endpoint, false));
        }

        @Override
        public void onCompleted() {
            onError(
                    Status.UNAVAILABLE
                            .withDescription("the member closed the stream")
                            .asException());
        }
    }
}
