package io.balsa.server.net.http;

import io.balsa.server.service.request.RequestMemory;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// The connection on which a request arrived.
///
/// @param eventLoop runs tasks serially, on the thread that calls the [HttpHandler]
/// @param client the client's address; null if unknown
/// @param session null without TLS
/// @param lost completes on the event loop if the connection closes before the whole response has
///   been sent
/// @param memory what the request and its response are charged
/// @param reserve reserves bytes from the client's response budget, and returns an idempotent task
///   that releases them; empty if the budget is exhausted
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
