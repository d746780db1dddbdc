package io.balsa.client.call;

import static java.util.Comparator.comparingInt;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Tries one call on member after member, until it succeeds, fails permanently, or times out. Only
/// one attempt is in flight at a time.
final class RetryingCall<Q, A> {
    private final CallRequest<Q, A> request;
    private final Connections connections;
    private final EndpointSelector endpointSelector;
    private final SlowMemberCheck slowMembers;
    private final ClientOptions options;
    private final ClientRuntime runtime;
    private final Duration time;
    private final long startNanos;
    private final CompletableFuture<A> result = new CompletableFuture<>();
    private final FailedAttempts failedAttempts;
    private int failureCount;
    private boolean mayHaveBeenApplied;

    RetryingCall(CallRequest<Q, A> request, CallContext callContext, Duration time) {
        this.request = request;
        this.connections = callContext.connections();
        this.endpointSelector = callContext.endpointSelector();
        this.slowMembers = callContext.slowMembers();
        this.options = callContext.options();
        this.runtime = callContext.runtime();
        this.startNanos = runtime.nanoTime();
        this.time = time;
        this.failedAttempts = new FailedAttempts(endpointSelector.round(request.target()));
    }

    CompletableFuture<A> start() {
        dispatch(endpointSelector.first(request.target()));
        return result;
    }

    /// @param endpoint the member to try, or null to discover the leader first
    private void dispatch(@Nullable Endpoint endpoint) {
        if (endpoint != null) {
            attempt(endpoint);
            return;
        }
        var nanos = Math.min(leftNanos(), options.attemptTimeout().toNanos());
        try {
            Results.ignore(
                    LeaderSearch.among(options.endpoints(), connections, nanos)
                            .whenComplete((leader, thrown) -> {
                                if (thrown instanceof CallFailure none) {
                                    onNoLeader(none);
                                } else {
                                    attempt(leader);
                                }
                            }));
        } catch (CallFailure closed) {
            fail(closed);
        }
    }

    /// The search has queried all members, so this counts as a round.
    private void onNoLeader(CallFailure failure) {
        var round = endpointSelector.round(request.target());
        failureCount += round - failureCount % round;
        failedAttempts.addOfAll(failure);
        retry(null);
    }

    private long leftNanos() {
        return time.toNanos() - (runtime.nanoTime() - startNanos);
    }

    private void attempt(Endpoint endpoint) {
        var left = leftNanos();
        if (left <= 0) {
            fail(timedOut());
            return;
        }
        var nanos = attemptNanos(left);
        try {
            var connection =
                    request.target() instanceof Target.One
                            ? connections.toOnly(endpoint)
                            : connections.to(endpoint);
            var callOptions = CallOptions.DEFAULT.withDeadline(runtime.deadlineAfter(nanos));
            var once = request.once();
            var call =
                    once == null
                            ? connection.newCall(request.method(), callOptions)
                            : SessionHeader.of(once, failureCount == 0)
                                    .interceptCall(request.method(), callOptions, connection);
            var isCutShort = nanos < options.attemptTimeout().toNanos();
            new AttemptObserver(endpoint, call, isCutShort).send();
        } catch (CallFailure closed) {
            fail(closed);
        }
    }

    private boolean isMovable() {
        return (request.target() instanceof Target.AnyMember
                        || request.target() instanceof Target.Followers)
                && (request.retryPolicy() == CallRequest.RetryPolicy.READ
                        || request.retryPolicy() == CallRequest.RetryPolicy.ONCE);
    }

    /// The timeout of one attempt. An admin change may take long, but not the whole timeout:
    /// otherwise a hung leader would leave no time for its successor.
    private long attemptNanos(long left) {
        return switch (request.retryPolicy()) {
            case READ, ONCE -> Math.min(left, options.attemptTimeout().toNanos());
            case IDEMPOTENT ->
                    Math.min(left, Math.max(options.attemptTimeout().toNanos(), left / 2));
            case LONG_POLL, IF_NOT_APPLIED, NEVER -> left;
        };
    }

    /// @param wasCutShort whether the attempt had less than the usual timeout, which makes its
    ///   timeout uninformative
    private void onFailure(Endpoint endpoint, CallFailure failure, boolean wasCutShort) {
        mayHaveBeenApplied |= failure.mayHaveBeenApplied();
        if (!connections.isClosed() && !isRetryable(failure)) {
            fail(failure);
            return;
        }
        failureCount++;
        if (!wasCutShort
                || failure.reason() != FailureReason.TIMED_OUT
                || failedAttempts.mostInformative() == null) {
            failedAttempts.add(endpoint, failure);
        }
        retry(endpointSelector.next(request.target(), endpoint, failure));
    }

    private void retry(@Nullable Endpoint next) {
        if (connections.isClosed()) {
            fail(
                    new CallFailure(
                            FailureReason.CLOSED, "the client was closed", mayHaveBeenApplied));
            return;
        }
        var lastError = failedAttempts.mostInformative();
        if (lastError != null && failedAttempts.areFinal()) {
            fail(lastError);
            return;
        }
        var delay = endpointSelector.pauseNanos(request.target(), failureCount, options.backoff());
        if (delay == 0) {
            dispatch(next);
            return;
        }
        if (delay >= leftNanos()) {
            fail(timedOut());
            return;
        }
        connections.resetBackoff();
        runtime.startAfter(delay, () -> dispatch(next));
    }

    private boolean isRetryable(CallFailure failure) {
        var isAllowed =
                switch (request.retryPolicy()) {
                    case READ, ONCE, IDEMPOTENT, LONG_POLL -> true;
                    case IF_NOT_APPLIED -> !failure.mayHaveBeenApplied();
                    case NEVER -> false;
                };
        return isAllowed && failure.reason().isTransient();
    }

    private CallFailure timedOut() {
        return FailureCauses.timedOut(failedAttempts.mostInformative(), mayHaveBeenApplied);
    }

    private void fail(CallFailure failure) {
        result.completeExceptionally(mayHaveBeenApplied ? failure.asIndeterminate() : failure);
    }

    /// Receives the response to one attempt.
    private final class AttemptObserver implements StreamObserver<A>, SlowMemberCheck.Attempt {
        private final Endpoint endpoint;
        private final ClientCall<Q, A> call;
        private final boolean isCutShort;
        private final long startedAt = runtime.nanoTime();
        private @Nullable A message;
        private volatile boolean isAbandoned;

        AttemptObserver(Endpoint endpoint, ClientCall<Q, A> call, boolean isCutShort) {
            this.endpoint = endpoint;
            this.call = call;
            this.isCutShort = isCutShort;
        }

        /// A [ClientCall] is not thread-safe.
        synchronized void send() {
            if (isMovable()) {
                slowMembers.add(this);
            }
            ClientCalls.asyncUnaryCall(call, request.message().get(), this);
        }

        @Override
        public synchronized void abandon() {
            isAbandoned = true;
            call.cancel("the member is slow", null);
        }

        @Override
        public Endpoint endpoint() {
            return endpoint;
        }

        @Override
        public long startedAt() {
            return startedAt;
        }

        @Override
        public void onNext(A message) {
            this.message = message;
        }

        @Override
        public void onError(Throwable thrown) {
            slowMembers.remove(this);
            var cause =
                    isAbandoned
                            ? Status.DEADLINE_EXCEEDED
                                    .withDescription("another member is much faster")
                                    .asException()
                            : thrown;
            var failure = GrpcFailures.of(cause, endpoint, request.retryPolicy().changes());
            report(Optional.of(failure.reason()));
            onFailure(endpoint, failure, isCutShort);
        }

        private void report(Optional<FailureReason> failure) {
            var method = request.method().getFullMethodName();
            var time = Duration.ofNanos(runtime.nanoTime() - startedAt);
            Listeners.call(
                    runtime,
                    options.observer()::onEnd,
                    new ClientOptions.Attempt(method, endpoint, time, failure));
        }

        @Override
        public void onCompleted() {
            if (message == null) {
                onError(Status.INTERNAL.withDescription("empty response").asException());
                return;
            }
            slowMembers.remove(this);
            report(Optional.empty());
            endpointSelector.onSuccess(request.target(), endpoint);
            result.complete(message);
        }
    }

    /// The latest failure of each member. A call that gives up reports the most informative one:
    /// "no leader is known" says more than "connection refused".
    static final class FailedAttempts {
        private final int members;
        private final Map<Endpoint, CallFailure> last = new HashMap<>();

        /// The failure of the leader search, which queries all members.
        private @Nullable CallFailure ofAll;

        /// @param members the number of members to try
        FailedAttempts(int members) {
            this.members = members;
        }

        void add(Endpoint endpoint, CallFailure failure) {
            last.put(endpoint, failure);
        }

        void addOfAll(CallFailure failure) {
            last.clear();
            ofAll = failure;
        }

        /// Null if no attempt has failed.
        @Nullable CallFailure mostInformative() {
            return last.values().stream().max(comparingInt(FailedAttempts::weight)).orElse(ofAll);
        }

        /// Whether retrying cannot help on any member.
        boolean areFinal() {
            return last.isEmpty()
                    ? ofAll != null && ofAll.reason() == FailureReason.NOT_A_MEMBER
                    : last.size() >= members
                            && last.values().stream()
                                    .allMatch(failure ->
                                            failure.reason() == FailureReason.NOT_A_MEMBER);
        }

        private static int weight(CallFailure failure) {
            return switch (failure.reason()) {
                case UNREACHABLE -> 0;
                case TIMED_OUT -> 1;
                case NOT_A_MEMBER, STOPPED -> 2;
                case NOT_LEADER -> 3;
                default -> 4;
            };
        }
    }

    /// Attaches the session and serial number to an etcd write, in a header that etcd itself
    /// ignores.
    static final class SessionHeader {
        private static final Metadata.Key<IdempotencyKey> ONCE =
                Metadata.Key.of(
                        "balsa-once-bin",
                        ProtoUtils.metadataMarshaller(IdempotencyKey.getDefaultInstance()));

        private SessionHeader() {}

        /// Adds the header to a call.
        ///
        /// @param isFirstAttempt whether the write has never been sent before
        static ClientInterceptor of(IdempotencyKey once, boolean isFirstAttempt) {
            var headers = new Metadata();
            headers.put(ONCE, once.toBuilder().setFirstAttempt(isFirstAttempt).build());
            return MetadataUtils.newAttachHeadersInterceptor(headers);
        }
    }
}
