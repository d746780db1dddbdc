package io.balsa.cli.migrate;

import io.balsa.cli.member.ChannelBuilders;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.StatusResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractBlockingStub;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// A connection to a cluster with etcd's API: etcd, or Balsa. Fails over to the next endpoint.
///
/// Confined to one thread.
final class EtcdConnection implements AutoCloseable {
    /// The timeout of one attempt.
    private static final Duration CALL_TIME = Duration.ofSeconds(10);

    /// How long a call is retried before the cluster counts as unavailable.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final long PAUSE_MILLIS = 100;

    /// Transient failures: a retry may succeed, on another member or later.
    private static final Set<Status.Code> TRANSIENT =
            Set.of(
                    Status.Code.UNAVAILABLE,
                    Status.Code.DEADLINE_EXCEEDED,
                    Status.Code.CANCELLED,
                    Status.Code.UNAUTHENTICATED,
                    Status.Code.ABORTED);

    private final String name;
    private final List<Endpoint> endpoints;
    private final ConnectionSecurity security;
    private final @Nullable Login login;
    private int turn;
    private @Nullable ManagedChannel channel;
    private @Nullable Channel authenticated;

    /// @param name the cluster's name in messages
    EtcdConnection(String name, ConnectionSettings settings) {
        this.name = name;
        this.endpoints = settings.endpoints();
        this.security = settings.security();
        this.login = settings.login();
    }

    /// Makes a call with a stub, such as `call(KVGrpc::newBlockingStub, stub -> stub.range(…))`.
    /// Retries after transient failures, so the request must be idempotent.
    ///
    /// @throws CommandLineFailure if it is rejected, or no member responds for a minute
    <S extends AbstractBlockingStub<S>, T> T call(
            Function<Channel, S> stub, Function<S, T> request) {
        return retry(() -> {
            var ready = stub.apply(connect());
            return request.apply(
                    ready.withDeadlineAfter(CALL_TIME.toMillis(), TimeUnit.MILLISECONDS));
        });
    }

    /// Tries the members in turn until one responds.
    private <T> T retry(Supplier<T> attempt) {
        var end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (StatusRuntimeException failure) {
                if (!isTransient(failure) || System.nanoTime() - end > 0) {
                    throw explain(failure);
                }
                leave();
                pause();
            }
        }
    }

    /// The status of the current member.
    StatusResponse status() {
        return call(
                MaintenanceGrpc::newBlockingStub,
                members -> members.status(StatusRequest.getDefaultInstance()));
    }

    /// The latest revision of the cluster.
    long revision() {
        var nothing =
                RangeRequest.newBuilder()
                        .setKey(EtcdKeys.FIRST)
                        .setLimit(1)
                        .setCountOnly(true)
                        .build();
        return call(KVGrpc::newBlockingStub, keys -> keys.range(nothing)).getHeader().getRevision();
    }

    /// The channel to the current member, or to the next one at which the login succeeds.
    ///
    /// @throws CommandLineFailure if the login is rejected, or no member responds for a minute
    Channel channel() {
        return retry(this::connect);
    }

    private Channel connect() {
        if (authenticated == null) {
            channel = open(endpoints.get(turn % endpoints.size()));
            authenticated =
                    login == null
                            ? channel
                            : ClientInterceptors.intercept(
                                    channel, ChannelBuilders.logIn(channel, login, CALL_TIME));
        }
        return authenticated;
    }

    /// Disconnects from the current member. The next call goes to another one.
    void leave() {
        close();
        turn++;
    }

    static boolean isTransient(Throwable failure) {
        return TRANSIENT.contains(Status.fromThrowable(failure).getCode());
    }

    CommandLineFailure explain(Throwable failure) {
        var status = Status.fromThrowable(failure);
        var description = status.getDescription();
        return CommandLineFailure.failed(
                name + ": " + (description == null ? status.getCode() : description), failure);
    }

    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw CommandLineFailure.failed("interrupted");
        }
    }

    private ManagedChannel open(Endpoint endpoint) {
        return ChannelBuilders.to(endpoint, security)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    @Override
    public void close() {
        if (channel != null) {
            channel.shutdownNow();
        }
        channel = null;
        authenticated = null;
    }
}
