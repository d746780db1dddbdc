package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MemberListResponse;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Leaves a member that is much slower than another, without waiting for the attempt timeout.
/// Thread-safe.
///
/// A slow call proves nothing, because it may be expensive, or the whole cluster may be slow. So
/// while one is overdue, the same cheap linearizable read probes its member, and then another. The
/// probes use the connections for renewals, where they do not queue behind the client's own load.
public final class SlowMemberCheck {
    private static final long PERIOD_NANOS = MILLISECONDS.toNanos(50);
    private static final long SLOW_NANOS = MILLISECONDS.toNanos(100);
    private static final int FACTOR_MIN = 4;

    /// A member may be slow because of this client. Then the next one is too.
    private static final long PAUSE_NANOS = SECONDS.toNanos(3);

    private static final MemberListRequest PROBE =
            MemberListRequest.newBuilder().setLinearizable(true).build();

    private final ClientOptions options;
    private final Connections connections;
    private final EndpointSelector selector;
    private final ClientRuntime runtime;

    // Guarded by this. The oldest attempt is the first.
    private final Set<Attempt> attempts = new LinkedHashSet<>();
    private boolean isScheduled;
    private long pausedUntil;
    private @Nullable Probe suspect;
    private int turn;

    /// An attempt in flight that may be repeated on another member.
    interface Attempt {
        Endpoint endpoint();

        long startedAt();

        /// Makes it fail as if it had timed out.
        void abandon();
    }

    SlowMemberCheck(
            ClientOptions options,
            Connections connections,
            EndpointSelector selector,
            ClientRuntime runtime) {
        this.options = options;
        this.connections = connections;
        this.selector = selector;
        this.runtime = runtime;
        this.pausedUntil = runtime.nanoTime();
    }

    synchronized void add(Attempt attempt) {
        if (options.endpoints().size() > 1) {
            attempts.add(attempt);
            schedule();
        }
    }

    synchronized void remove(Attempt attempt) {
        attempts.remove(attempt);
    }

    private void schedule() {
        if (!isScheduled && !attempts.isEmpty()) {
            isScheduled = true;
            runtime.startAfter(PERIOD_NANOS, this::check);
        }
    }

    private void check() {
        var probe = nextProbe();
        if (probe != null) {
            probe.send();
        }
    }

    private synchronized @Nullable Probe nextProbe() {
        isScheduled = false;
        schedule();
        var now = runtime.nanoTime();
        var oldest = attempts.stream().findFirst().orElse(null);
        if (oldest == null || now - oldest.startedAt() < PERIOD_NANOS || now - pausedUntil < 0) {
            return null;
        }
        if (suspect == null || !suspect.endpoint.equals(oldest.endpoint())) {
            suspect = new Probe(oldest.endpoint(), now);
            return suspect;
        }
        if (now - suspect.sentAt < (SLOW_NANOS << (suspect.rivals / 2))) {
            return null;
        }
        suspect.rivals++;
        var others =
                options.endpoints().stream()
                        .filter(each -> !each.equals(oldest.endpoint()))
                        .toList();
        return new Probe(others.get(Math.floorMod(turn++, others.size())), now);
    }

    /// Returns the attempts to abandon.
    private synchronized List<Attempt> onEnd(Probe probe, boolean succeeded) {
        var slow = suspect;
        var now = runtime.nanoTime();
        if (probe.equals(slow)) {
            suspect = null;
        } else if (succeeded
                && slow != null
                && !slow.endpoint.equals(probe.endpoint)
                && now - slow.sentAt >= Math.max(SLOW_NANOS, FACTOR_MIN * (now - probe.sentAt))) {
            suspect = null;
            pausedUntil = now + PAUSE_NANOS;
            selector.avoid(slow.endpoint, probe.endpoint);
            return attempts.stream().filter(each -> each.endpoint().equals(slow.endpoint)).toList();
        }
        return List.of();
    }

    private final class Probe implements StreamObserver<MemberListResponse> {
        final Endpoint endpoint;
        final long sentAt;

        /// The probes of other members meanwhile. They become rare if the cluster is unavailable.
        int rivals;

        Probe(Endpoint endpoint, long sentAt) {
            this.endpoint = endpoint;
            this.sentAt = sentAt;
        }

        void send() {
            var deadline = runtime.deadlineAfter(options.attemptTimeout().toNanos());
            try {
                var call =
                        connections
                                .forRenewals(endpoint)
                                .newCall(
                                        ClusterGrpc.getMemberListMethod(),
                                        CallOptions.DEFAULT.withDeadline(deadline));
                ClientCalls.asyncUnaryCall(call, PROBE, this);
            } catch (CallFailure closed) {
                onError(closed);
            }
        }

        @Override
        public void onNext(MemberListResponse response) {}

        @Override
        public void onError(Throwable failure) {
            onEnd(this, false).forEach(Attempt::abandon);
        }

        @Override
        public void onCompleted() {
            onEnd(this, true).forEach(Attempt::abandon);
        }
    }
}
