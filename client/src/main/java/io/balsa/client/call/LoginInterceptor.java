package io.balsa.client.call;

import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ClientRuntime;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Authenticates with a member before the first call, and again before the token expires.
final class LoginInterceptor implements ClientInterceptor {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /// Members accept a token for five minutes.
    private static final long USED_NANOS_MAX = Duration.ofMinutes(4).toNanos();

    private static final String LOGIN_EXPIRED = "etcdserver: " + EtcdFailure.INVALID_TOKEN;

    private final AuthenticateRequest request;
    private final ClientRuntime runtime;

    private @Nullable Session session;

    /// @param token the token; empty if authentication is disabled
    private record Session(CompletableFuture<String> token, long since) {
        boolean isUsable(long now) {
            return !token.isCompletedExceptionally()
                    && !token.getNow("?").isEmpty()
                    && now - since < USED_NANOS_MAX;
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
        var credentials =
                new CallCredentials() {
                    @Override
                    public void applyRequestMetadata(
                            RequestInfo call, Executor executor, MetadataApplier applier) {
                        Results.ignore(
                                token(next)
                                        .whenComplete((token, failure) -> {
                                            if (failure == null) {
                                                applier.apply(headers(token));
                                            } else {
                                                applier.fail(rejection(failure));
                                            }
                                        }));
                    }
                };
        var call = next.newCall(method, options.withCallCredentials(credentials));
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Listening<>(listener), headers);
            }
        };
    }

    /// Discards the token when a member rejects it, for example after a password change.
    ///
    /// A call that began while authentication was disabled has no token. If authentication is
    /// enabled meanwhile, its rejection is reported as an expired login, so that it is retried.
    private final class Listening<A> extends SimpleForwardingClientCallListener<A> {
        Listening(ClientCall.Listener<A> listener) {
            super(listener);
        }

        /// A watch is rejected in a response message, and its stream stays open.
        @Override
        @SuppressWarnings("unchecked") // A is WatchResponse.
        public void onMessage(A message) {
            if (message instanceof WatchResponse response) {
                if (lacksToken(response.getCancelReason())) {
                    super.onMessage(
                            (A) response.toBuilder().setCancelReason(LOGIN_EXPIRED).build());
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
            if (lacksToken(status.getDescription())) {
                super.onClose(
                        Status.UNAUTHENTICATED.withDescription(LOGIN_EXPIRED), new Metadata());
                return;
            }
            if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                forget();
            }
            super.onClose(status, trailers);
        }

        private static boolean lacksToken(@Nullable String error) {
            return error != null && error.endsWith(EtcdFailure.NO_TOKEN);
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
        ClientCalls.asyncUnaryCall(
                member.newCall(AuthGrpc.getAuthenticateMethod(), CallOptions.DEFAULT),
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
