package io.balsa.server.net.http;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// The connection on which a request came.
///
/// @param eventLoop runs tasks one after the other, on the thread that calls the [HttpHandler]
/// @param client the address of the client; null if unknown
/// @param session null without TLS
/// @param lost completes on the event loop if the connection ends before the whole answer was sent
/// @param stayOpen says that the answer will take long, perhaps days, and that so many bytes of the
///   request are still needed. If it returns false, there is no room for another such request
/// @param reserve takes so many bytes from the client's memory for responses, and returns what
///   releases them, which may run more than once. Empty if there is no room
public record HttpConnection(
        Executor eventLoop,
        @Nullable SocketAddress client,
        @Nullable SSLSession session,
        CompletableFuture<Void> lost,
        LongPredicate stayOpen,
        LongFunction<Optional<Runnable>> reserve) {

    /// Has the client shown a certificate? TLS has verified it then.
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
