package io.balsa.client.call;

import io.balsa.client.ClientOptions.Login;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.AuthenticateResponse;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Authenticates with a member before the first call, and again before the token expires.
final class LoginInterceptor implements ClientInterceptor {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /// By default, members accept a token for at least five minutes.
    private static final long USED_NANOS_MAX = Duration.ofMinutes(4).toNanos();

    /// All calls to a member wait for the same login, so it must end even if its request is lost.
    /// It outlasts their attempts, because a member may queue a login for seconds.
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(15).toNanos();

    private static final String LOGIN_EXPIRED = "etcdserver: " + GrpcFailures.INVALID_TOKEN;

    /// They need no login, and must work without a quorum, which a login needs.
    private static final Set<String> PUBLIC_METHODS =
            Set.of(
                    "balsa.v1.AdminService/Status",
                    "balsa.v1.AdminService/Health",
                    "balsa.v1.AdminService/Watch");

    private final AuthenticateRequest request;
    private final ClientRuntime runtime;

    private @Nullable Session session;

    /// @param token the token; empty if authentication is disabled
    private record Session(CompletableFuture<String> token, long since) {
        boolean isUsable(long now) {
            var mayHaveToken =
                    !token.isDone()
                            || (!token.isCompletedExceptionally() && !token.getNow("").isEmpty());
            return mayHaveToken && now - since < USED_NANOS_MAX;
        }
    }

    LoginInterceptor(Login login, ClientRuntime runtime) {
        this.runtime = runtime;
        this.request =
                AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password())
                        .build();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (PUBLIC_METHODS.contains(method.getFullMethodName())) {
            return next.newCall(method, options);
        }
        var credentials = new TokenCredentials(next);
        var call = next.newCall(method, options.withCallCredentials(credentials));
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Listening<>(listener, method, credentials), headers);
            }
        };
    }

    /// The credentials of one call.
    private final class TokenCredentials extends CallCredentials {
        private final Channel member;

        /// Null until the login has succeeded; empty if authentication was disabled.
        private volatile @Nullable String sent;

        TokenCredentials(Channel member) {
            this.member = member;
        }

        @Override
        public void applyRequestMetadata(
                RequestInfo call, Executor executor, MetadataApplier applier) {
            Results.ignore(
                    token(member)
                            .whenComplete((token, failure) -> {
                                if (failure == null) {
                                    sent = token;
                                    applier.apply(headers(token));
                                } else {
                                    applier.fail(rejection(failure));
                                }
                            }));
        }
    }

    /// Discards the token when a member rejects it, for example after a password change.
    ///
    /// A login also expires when authentication is enabled or disabled after it. The call is then
    /// rejected for other reasons, which are reported as an invalid token so that it is retried.
    private final class Listening<A> extends SimpleForwardingClientCallListener<A> {
        private final MethodDescriptor<?, A> method;
        private final TokenCredentials credentials;

        Listening(
                ClientCall.Listener<A> listener,
                MethodDescriptor<?, A> method,
                TokenCredentials credentials) {
            super(listener);
            this.method = method;
            this.credentials = credentials;
        }

        /// A watch is rejected in a response message, and its stream stays open.
        @Override
        public void onMessage(A message) {
            if (message instanceof WatchResponse response) {
                if (wasEnabledSince(response.getCancelReason())) {
                    forget();
                    @SuppressWarnings("unchecked") // A is WatchResponse.
                    var expired = (A) response.toBuilder().setCancelReason(LOGIN_EXPIRED).build();
                    super.onMessage(expired);
                    return;
                }
                if (GrpcFailures.isLoginExpired(response.getCancelReason())) {
                    forget();
                }
            }
            super.onMessage(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            var isEnabled = wasEnabledSince(status.getDescription());
            if (isEnabled || status.getCode() == Status.Code.UNAUTHENTICATED) {
                forget();
            }
            if (isEnabled || wasDisabledSince(status)) {
                super.onClose(
                        Status.UNAUTHENTICATED.withDescription(LOGIN_EXPIRED),
                        GrpcFailures.asExpiredLogin(trailers));
            } else {
                super.onClose(status, trailers);
            }
        }

        /// While authentication is disabled, a call with an invalid token is anonymous too. The
        /// auth service has the same error for an empty name in a request.
        private boolean wasEnabledSince(@Nullable String error) {
            return credentials.sent != null
                    && lacksToken(error)
                    && !AuthGrpc.SERVICE_NAME.equals(method.getServiceName());
        }

        private static boolean lacksToken(@Nullable String error) {
            return error != null && error.endsWith(GrpcFailures.NO_TOKEN);
        }

        /// Administration then needs the admin token, which the user's token hides.
        private boolean wasDisabledSince(Status status) {
            var token = credentials.sent;
            return token != null
                    && !token.isEmpty()
                    && status.getCode() == Status.Code.UNAUTHENTICATED
                    && !GrpcFailures.isLoginExpired(String.valueOf(status.getDescription()));
        }
    }

    /// gRPC treats most status codes from call credentials as programming errors.
    private static Status rejection(Throwable failure) {
        var status = Status.fromThrowable(failure);
        return status.getCode() == Status.Code.INVALID_ARGUMENT
                ? Status.UNAUTHENTICATED.withDescription(status.getDescription())
                : status;
    }

    private static Metadata headers(String token) {
        var headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(TOKEN, token);
        }
        return headers;
    }

    private synchronized void forget() {
        session = null;
    }

    private synchronized CompletableFuture<String> token(Channel member) {
        if (session == null || !session.isUsable(runtime.nanoTime())) {
            session = new Session(logIn(member), runtime.nanoTime());
        }
        return session.token;
    }

    private CompletableFuture<String> logIn(Channel member) {
        var token = new CompletableFuture<String>();
        var options = CallOptions.DEFAULT.withDeadline(runtime.deadlineAfter(TIMEOUT_NANOS));
        ClientCalls.asyncUnaryCall(
                member.newCall(AuthGrpc.getAuthenticateMethod(), options),
                request,
                new StreamObserver<AuthenticateResponse>() {
                    @Override
                    public void onNext(AuthenticateResponse response) {
                        token.complete(response.getToken());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        // Authentication is disabled.
                        if (Status.fromThrowable(failure).getCode()
                                == Status.Code.FAILED_PRECONDITION) {
                            token.complete("");
                        } else {
                            token.completeExceptionally(failure);
                        }
                    }

                    @Override
                    public void onCompleted() {}
                });
        return token;
    }
}
