package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.netty.NettyTls;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;

/// Builders of gRPC channels, for the commands that do not use the Java client.
public final class ChannelBuilders {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private ChannelBuilders() {}

    /// A builder with this transport security.
    public static NettyChannelBuilder to(Endpoint endpoint, ConnectionSecurity security) {
        return switch (security) {
            case ConnectionSecurity.Plaintext() -> to(endpoint).usePlaintext();
            case ConnectionSecurity.Tls files -> {
                var credentials = credentials(files);
                var tls = NettyTls.forClient(credentials, List.of(NettyTls.HTTP_2));
                yield to(endpoint).sslContext(tls.context());
            }
        };
    }

    /// Loads the files of a client.
    ///
    /// @throws CommandLineFailure if a file cannot be used; the message says why
    public static Credentials credentials(ConnectionSecurity.Tls tls) {
        try {
            return Credentials.loadOnce(
                    TlsFiles.ofClient(tls.authorities(), tls.certificate(), tls.key()));
        } catch (TlsException broken) {
            throw CommandLineFailure.usage(String.valueOf(broken.getMessage()));
        }
    }

    /// Logs in, and returns an interceptor that adds the token to each call. It adds nothing if the
    /// cluster has authentication disabled.
    ///
    /// @throws io.grpc.StatusRuntimeException if the login fails
    public static ClientInterceptor logIn(Channel channel, Login login, Duration timeout) {
        var request =
                AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password());
        var headers = new Metadata();
        try {
            var auth = AuthGrpc.newBlockingStub(channel).withDeadlineAfter(timeout);
            headers.put(TOKEN, auth.authenticate(request.build()).getToken());
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw failure;
            }
        }
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /// An interceptor that adds the admin token to each call.
    public static ClientInterceptor bearing(AdminToken token) {
        var headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token.secret());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /// gRPC cannot resolve a host name with an underscore, so this looks such a name up, once.
    public static NettyChannelBuilder to(Endpoint endpoint) {
        if (!endpoint.host().contains("_")) {
            return NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port());
        }
        try {
            var address = InetAddress.getByName(endpoint.host()).getHostAddress();
            return NettyChannelBuilder.forAddress(address, endpoint.port())
                    .overrideAuthority(endpoint.toString());
        } catch (UnknownHostException unknown) {
            throw CommandLineFailure.failed(
                    "cannot resolve the host name " + endpoint.host(), unknown);
        }
    }
}
