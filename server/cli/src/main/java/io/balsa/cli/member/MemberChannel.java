package io.balsa.cli.member;

import io.balsa.client.AdminToken;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.client.call.Clients;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The Java client's connection to one member, for calls that the client has no method for, or must
/// not retry. It logs in as the client does. Thread-safe.
public final class MemberChannel implements AutoCloseable {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final BalsaClient client;
    private final Channel channel;

    /// @param token is sent with every call
    public MemberChannel(
            Endpoint endpoint,
            ConnectionSecurity security,
            @Nullable Login login,
            @Nullable AdminToken token) {
        var options = ClientOptions.of(List.of(endpoint)).withSecurity(security).withLogin(login);
        client = BalsaClient.of(options.withResponseBytesMax(Integer.MAX_VALUE));
        var headers = new Metadata();
        if (token != null) {
            headers.put(AUTHORIZATION, "Bearer " + token.secret());
        }
        var own = Clients.contextOf(client).connections().to(endpoint);
        channel =
                ClientInterceptors.intercept(
                        own, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    public Channel channel() {
        return channel;
    }

    /// Ends its calls.
    @Override
    public void close() {
        client.close();
    }
}
