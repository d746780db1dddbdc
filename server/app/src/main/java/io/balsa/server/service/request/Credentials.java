package io.balsa.server.service.request;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.Map;

import javax.net.ssl.SSLSession;

/// What a request says about its sender. The token has not been verified.
///
/// @param token without a `Bearer` prefix; null if the request has none
/// @param session null without TLS
/// @param address of the client; null if unknown
public record Credentials(
        @Nullable String token, @Nullable SSLSession session, @Nullable SocketAddress address) {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String SCHEME = "Bearer ";

    /// The credentials of a gRPC call. The token is in the header `token`, else `authorization`.
    public static Credentials of(Metadata headers, Attributes attributes) {
        var token = headers.get(TOKEN);
        return new Credentials(
                withoutScheme(token == null ? headers.get(AUTHORIZATION) : token),
                attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION),
                attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    /// The credentials of an HTTP request. The token is in the header `authorization`, else
    /// `grpc-metadata-token`, else `grpc-metadata-authorization`.
    ///
    /// @param headers of an HTTP request, by lower-case name
    public static Credentials of(
            Map<String, String> headers,
            @Nullable SSLSession session,
            @Nullable SocketAddress address) {
        var token = headers.get("authorization");
        token = token == null ? headers.get("grpc-metadata-token") : token;
        token = token == null ? headers.get("grpc-metadata-authorization") : token;
        return new Credentials(withoutScheme(token), session, address);
    }

    private static @Nullable String withoutScheme(@Nullable String header) {
        return header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? header.substring(SCHEME.length()).strip()
                : header;
    }

    /// Omits the token, so that it never reaches a log.
    @Override
    public String toString() {
        return "Credentials[address=%s]".formatted(address);
    }
}
