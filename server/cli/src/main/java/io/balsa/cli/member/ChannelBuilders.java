package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.tls.netty.NettyTls;
import io.grpc.netty.NettyChannelBuilder;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/// Builders of gRPC channels, for the commands that do not use the Java client.
public final class ChannelBuilders {
    private ChannelBuilders() {}

    /// A builder with this transport security.
    public static NettyChannelBuilder to(Endpoint endpoint, ConnectionSecurity security) {
        return switch (security) {
            case ConnectionSecurity.Plaintext() -> to(endpoint).usePlaintext();
            case ConnectionSecurity.Tls files -> {
                var credentials = SecurityOptions.credentials(files);
                var tls = NettyTls.forClient(credentials, List.of(NettyTls.HTTP_2));
                yield to(endpoint).sslContext(tls.context());
            }
        };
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
