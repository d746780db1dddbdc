package io.balsa.tls.netty;

import io.balsa.tls.Credentials;
import io.balsa.tls.TlsPolicy.Protocols;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProtocols;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/// TLS for Netty connections, with the current certificates. Thread-safe.
///
/// Handlers use [BoringSsl] where it can serve, and the JDK otherwise. Whether it can take the
/// other side's certificate shows only in the handshake. So after one has failed, the next
/// connections with that host use the JDK.
public final class NettyTls {
    /// HTTP/2, as named in the ALPN extension (RFC 7301).
    public static final String HTTP_2 = "h2";

    /// HTTP/1.1, as named in the ALPN extension.
    public static final String HTTP_1_1 = "http/1.1";

    private static final List<String> SUITES_OF_TLS_1_3 =
            List.of(
                    "TLS_AES_128_GCM_SHA256",
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256");

    /// How long a host gets the JDK after a failure, unless it turns out to need it.
    private static final long FALLBACK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int FALLBACK_HOSTS_MAX = 10_000;

    private final Credentials credentials;
    private final boolean isClient;
    private final ClientAuth clientAuth;
    private final ApplicationProtocolConfig protocols;
    private final HandshakeMemory handshakes =
            new HandshakeMemory(Runtime.getRuntime().maxMemory() / 64);
    private final Map<String, Long> failedAt = new ConcurrentHashMap<>();
    private final Set<String> needJdk = ConcurrentHashMap.newKeySet();
    private volatile Contexts contexts;

    private NettyTls(
            Credentials credentials,
            boolean isClient,
            ClientAuth clientAuth,
            List<String> protocols) {
        this.credentials = credentials;
        this.isClient = isClient;
        this.clientAuth = clientAuth;
        this.protocols =
                protocols.isEmpty()
                        ? ApplicationProtocolConfig.DISABLED
                        : new ApplicationProtocolConfig(
                                Protocol.ALPN,
                                SelectorFailureBehavior.NO_ADVERTISE,
                                SelectedListenerFailureBehavior.ACCEPT,
                                protocols);
        this.contexts = new Contexts(credentials.current());
    }

    /// For outbound connections.
    public static NettyTls forClient(Credentials credentials, List<String> protocols) {
        return new NettyTls(credentials, true, ClientAuth.NONE, protocols);
    }

    /// For inbound connections.
    ///
    /// @param clientAuth whether clients must present a certificate
    /// @param protocols the ALPN protocols, in order of preference; empty to disable ALPN
    public static NettyTls forServer(
            Credentials credentials, ClientAuth clientAuth, List<String> protocols) {
        return new NettyTls(credentials, false, clientAuth, protocols);
    }

    /// The JDK's context for the next connection. A client must verify the server's host name.
    public SslContext context() {
        return contexts().jdk;
    }

    /// A handler for an accepted connection. It must be the first in the pipeline.
    ///
    /// @param handshakeNanosMax the connection is closed if the handshake takes longer
    public SslHandler accept(Channel accepted, long handshakeNanosMax) {
        var host =
                accepted.remoteAddress() instanceof InetSocketAddress remote
                        ? remote.getHostString()
                        : "";
        var handler = new BoundedSslHandler(engine(accepted.alloc(), host, -1), handshakes);
        return watched(handler, host, handshakeNanosMax);
    }

    /// A handler for an outbound connection. The server's certificate must be valid for the host.
    ///
    /// @param handshakeNanosMax the connection is closed if the handshake takes longer
    public SslHandler dial(Channel dialled, InetSocketAddress server, long handshakeNanosMax) {
        var engine = engine(dialled.alloc(), server.getHostString(), server.getPort());
        var demands = engine.getSSLParameters();
        demands.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(demands);
        return watched(new SslHandler(engine), server.getHostString(), handshakeNanosMax);
    }

    private SSLEngine engine(ByteBufAllocator buffers, String host, int port) {
        failedAt.computeIfPresent(
                host, (same, at) -> System.nanoTime() - at < FALLBACK_NANOS ? at : null);
        var now = contexts();
        var boringSsl =
                failedAt.containsKey(host) || needJdk.contains(host) ? null : now.boringSsl();
        return boringSsl == null
                ? now.jdk.newEngine(buffers, host, port)
                : BoringSsl.withoutTickets(boringSsl.newEngine(buffers, host, port));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It is the same future.
    private SslHandler watched(SslHandler handler, String host, long handshakeNanosMax) {
        handler.setHandshakeTimeout(handshakeNanosMax, TimeUnit.NANOSECONDS);
        handler.handshakeFuture()
                .addListener(done -> onHandshake(handler.engine(), host, done.cause()));
        return handler;
    }

    private void onHandshake(SSLEngine engine, String host, @Nullable Throwable failure) {
        if (engine instanceof ReferenceCountedOpenSslEngine) {
            if (failure != null && BoringSsl.hasGivenUp(failure)) {
                if (failedAt.size() >= FALLBACK_HOSTS_MAX) {
                    failedAt.clear();
                }
                failedAt.put(host, System.nanoTime());
            }
        } else if (failure == null
                && failedAt.containsKey(host)
                && needJdk.size() < FALLBACK_HOSTS_MAX
                && hasUnusualCertificate(engine)) {
            needJdk.add(host);
        }
    }

    private static boolean hasUnusualCertificate(SSLEngine engine) {
        try {
            return !BoringSsl.supports(engine.getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    private Contexts contexts() {
        var now = credentials.current();
        var last = contexts;
        if (!last.source.equals(now)) {
            last = new Contexts(now);
            contexts = last;
        }
        return last;
    }

    /// The contexts of both providers, until the next reload.
    private final class Contexts {
        private final Credentials.Current source;
        private final Protocols allowed = credentials.policy().protocols();
        private final SslContext jdk;
        private @Nullable SslContext boringSsl;
        private boolean isTried;

        Contexts(Credentials.Current source) {
            this.source = source;
            this.jdk =
                    new JdkSslContext(
                            source.context(),
                            isClient,
                            cipherSuites(allowed),
                            SupportedCipherSuiteFilter.INSTANCE,
                            protocols,
                            clientAuth,
                            versions(allowed),
                            false);
        }

        /// Made on first use, so that a process without handlers does not load the library. Where a
        /// certificate is optional, a client would silently go without one that is unsupported.
        synchronized @Nullable SslContext boringSsl() {
            if (!isTried
                    && clientAuth != ClientAuth.OPTIONAL
                    && BoringSsl.supports(source, allowed.cipherSuites())) {
                boringSsl =
                        BoringSsl.build(
                                BoringSsl.builder(source, isClient)
                                        .ciphers(
                                                cipherSuites(allowed),
                                                SupportedCipherSuiteFilter.INSTANCE)
                                        .applicationProtocolConfig(protocols)
                                        .clientAuth(clientAuth)
                                        .protocols(versions(allowed)));
            }
            isTried = true;
            return boringSsl;
        }
    }

    private static List<String> cipherSuites(Protocols allowed) {
        return allowed.cipherSuites().isEmpty()
                ? Http2SecurityUtil.CIPHERS
                : Stream.concat(SUITES_OF_TLS_1_3.stream(), allowed.cipherSuites().stream())
                        .toList();
    }

    private static String[] versions(Protocols allowed) {
        return EnumSet.range(allowed.min(), allowed.max()).stream()
                .map(version ->
                        switch (version) {
                            case TLS_1_2 -> SslProtocols.TLS_v1_2;
                            case TLS_1_3 -> SslProtocols.TLS_v1_3;
                        })
                .toArray(String[]::new);
    }
}
