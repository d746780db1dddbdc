package io.balsa.cli.debug;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.cli.member.ChannelBuilders;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.server.service.debug.DebugRequests;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealthRequest;
import io.balsa.wire.v1.CollectRequest;
import io.balsa.wire.v1.CollectResponse;
import io.balsa.wire.v1.CollectWithPasswordRequest;
import io.balsa.wire.v1.DebugServiceGrpc;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.StatusRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/// A connection to one member. It does not use the Java client, whose login needs a quorum.
final class MemberProbe implements AutoCloseable {
    /// For starting Flight Recorder, and writing its file.
    private static final Duration PROFILE_OVERHEAD = Duration.ofSeconds(20);

    private final Endpoint endpoint;
    private final Options options;
    private final ManagedChannel channel;

    /// How to call members.
    record Options(
            ConnectionSecurity security,
            @Nullable AdminToken token,
            @Nullable Login login,
            Duration timeout) {}

    MemberProbe(Endpoint endpoint, Options options) {
        this.endpoint = endpoint;
        this.options = options;
        this.channel =
                ChannelBuilders.to(endpoint, options.security)
                        .maxInboundMessageSize(2 * DebugRequests.BYTES_MAX)
                        .build();
    }

    /// @throws StatusRuntimeException if the member does not respond
    MemberStatus status() {
        return AdminServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(options.timeout)
                .status(StatusRequest.getDefaultInstance());
    }

    /// @throws StatusRuntimeException if the member does not respond
    ClusterHealth health() {
        return AdminServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(options.timeout)
                .health(ClusterHealthRequest.getDefaultInstance());
    }

    /// @throws StatusRuntimeException if the member does not respond, or rejects the caller
    CollectResponse collect(Duration profile) {
        var request = CollectRequest.newBuilder().setProfileMs((int) profile.toMillis()).build();
        var more = profile.isZero() ? profile : profile.plus(PROFILE_OVERHEAD);
        var stub =
                DebugServiceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(options.timeout.plus(more));
        if (options.token != null) {
            return stub.withInterceptors(ChannelBuilders.bearing(options.token)).collect(request);
        }
        if (options.login != null) {
            try {
                return stub.collectWithPassword(
                        CollectWithPasswordRequest.newBuilder()
                                .setRequest(request)
                                .setUser(options.login.user())
                                .setPassword(options.login.password())
                                .build());
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                    throw failure;
                }
            }
        }
        return stub.collect(request);
    }

    /// The metrics that any client may read; empty if the member does not serve them.
    Optional<byte[]> publicMetrics() throws InterruptedException {
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        var scheme = "http";
        if (options.security instanceof ConnectionSecurity.Tls tls) {
            builder.sslContext(ChannelBuilders.credentials(tls).context());
            scheme = "https";
        }
        var http = builder.build();
        try {
            var request =
                    HttpRequest.newBuilder(URI.create(scheme + "://" + endpoint + "/metrics"));
            var body = BodyHandlers.limiting(BodyHandlers.ofByteArray(), DebugRequests.BYTES_MAX);
            var response =
                    http.sendAsync(request.build(), body)
                            .get(options.timeout.toMillis(), MILLISECONDS);
            return Optional.of(response.body()).filter(_ -> response.statusCode() == 200);
        } catch (ExecutionException | TimeoutException | IllegalArgumentException _) {
            return Optional.empty();
        } finally {
            http.shutdownNow();
        }
    }

    /// Why a call failed.
    static String reason(StatusRuntimeException failure) {
        var status = failure.getStatus();
        if (status.getCause() instanceof IOException cause) {
            return requireNonNullElse(cause.getMessage(), cause.toString())
                    .replaceFirst("(Connection refused): .*", "$1");
        }
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                ? "timed out"
                : requireNonNullElse(status.getDescription(), status.getCode().toString());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
