package io.balsa.tls.netty;

import io.balsa.tls.Credentials;
import io.balsa.tls.TlsPolicy.Protocols;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProtocols;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

/// TLS for Netty connections, with the current certificates. Uses the JDK's TLS provider.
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

    private final Credentials credentials;
    private final boolean isClient;
    private final ClientAuth clientAuth;
    private final ApplicationProtocolConfig protocols;
    private final HandshakeMemory handshakes =
            new HandshakeMemory(Runtime.getRuntime().maxMemory() / 64);
    private volatile Wrapped wrapped;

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
        this.wrapped = wrap(credentials.context());
    }

    private record Wrapped(SSLContext source, SslContext context) {}

    /// For outbound connections. The caller must verify the server's host name.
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

    /// The context for the next connection.
    public SslContext context() {
        var now = credentials.context();
        var last = wrapped;
        if (!last.source.equals(now)) {
            last = wrap(now);
            wrapped = last;
        }
        return last.context;
    }

    /// A handler for an accepted connection. It must be the first in the pipeline.
    ///
    /// @param handshakeNanosMax the connection is closed if the handshake takes longer
    public SslHandler handler(ByteBufAllocator buffers, long handshakeNanosMax) {
        var handler = new BoundedSslHandler(context().newEngine(buffers), handshakes);
        handler.setHandshakeTimeout(handshakeNanosMax, TimeUnit.NANOSECONDS);
        return handler;
    }

    private Wrapped wrap(SSLContext source) {
        var allowed = credentials.policy().protocols();
        return new Wrapped(
                source,
                new JdkSslContext(
                        source,
                        isClient,
                        cipherSuites(allowed),
                        SupportedCipherSuiteFilter.INSTANCE,
                        protocols,
                        clientAuth,
                        versions(allowed),
                        false));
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
