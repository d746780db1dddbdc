package io.balsa.server.port.http;

import io.balsa.server.kernel.request.RequestMemory;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// A complete HTTP request with its body.
///
/// @param headers the headers by lower-case name; repeated ones are joined with a comma
/// @param variables the path variables, such as `key` in `/kv/{key}`; empty until [HttpRoutes] has
///   matched the route
/// @param body read-only by convention: call `duplicate()` before you move its position
/// @param connection the connection on which it arrived
public record HttpRequest(
        HttpMethod method,
        HttpTarget target,
        Map<String, String> headers,
        Map<String, String> variables,
        ByteBuffer body,
        HttpConnection connection) {

    /// The value of a header. The name is case-insensitive.
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /// The value of a query parameter.
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(target.parameters().get(name));
    }

    /// The value of a path variable.
    ///
    /// @throws IllegalArgumentException if the route has no such variable
    public String variable(String name) {
        var value = variables.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no {%s}".formatted(name));
        }
        return value;
    }

    HttpRequest withVariables(Map<String, String> values) {
        return new HttpRequest(method, target, headers, values, body, connection);
    }

    /// The connection on which a request arrived.
    ///
    /// @param eventLoop runs tasks serially, on the thread that calls the [HttpHandler]
    /// @param client the client's address; null if unknown
    /// @param session null without TLS
    /// @param lost completes on the event loop if the connection closes before the whole response
    ///   has been sent
    /// @param memory what the request and its response are charged
    /// @param reserve reserves bytes from the client's response budget, and returns an idempotent
    ///   task that releases them; empty if the budget is exhausted
    public record HttpConnection(
            Executor eventLoop,
            @Nullable SocketAddress client,
            @Nullable SSLSession session,
            CompletableFuture<Void> lost,
            RequestMemory memory,
            LongFunction<Optional<Runnable>> reserve) {

        /// Whether the client presented a certificate, which TLS has then verified.
        public boolean hasCertificate() {
            return hasCertificate(session);
        }

        /// The same for the session of any connection; null without TLS.
        public static boolean hasCertificate(@Nullable SSLSession session) {
            try {
                return session != null && session.getPeerCertificates().length > 0;
            } catch (SSLPeerUnverifiedException _) {
                return false;
            }
        }
    }
}
