package io.balsa.server.kernel.request;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.Map;

import javax.net.ssl.SSLSession;

/// What a request says about its sender. The token has not been verified.
///
/// @param token without a `Bearer` prefix; null if the request has none
/// @param session null without TLS
/// @param address of the client; null if unknown
public record CallerCredentials(
        @Nullable String token, @Nullable SSLSession session, @Nullable SocketAddress address) {
    private static final String SCHEME = "Bearer ";

    /// Credentials whose token is the value of a header, with or without a `Bearer` prefix.
    public static CallerCredentials ofHeader(
            @Nullable String header,
            @Nullable SSLSession session,
            @Nullable SocketAddress address) {
        return new CallerCredentials(withoutScheme(header), session, address);
    }

    /// The credentials of an HTTP request. The token is in the header `authorization`, else
    /// `grpc-metadata-token`, else `grpc-metadata-authorization`.
    ///
    /// @param headers of an HTTP request, by lower-case name
    public static CallerCredentials of(
            Map<String, String> headers,
            @Nullable SSLSession session,
            @Nullable SocketAddress address) {
        var token = headers.get("authorization");
        token = token == null ? headers.get("grpc-metadata-token") : token;
        token = token == null ? headers.get("grpc-metadata-authorization") : token;
        return ofHeader(token, session, address);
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
