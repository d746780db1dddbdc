package io.balsa.server.net;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;

import org.jspecify.annotations.Nullable;

import javax.net.ssl.SSLSession;

/// The TLS information of a connection.
final class TlsPipeline {
    private TlsPipeline() {}

    /// The session of the connection; null without TLS.
    static @Nullable SSLSession session(ChannelPipeline pipeline) {
        var tls = pipeline.get(SslHandler.class);
        return tls == null ? null : tls.engine().getSession();
    }

    /// Sends TLS `close_notify`. Without it, the peer may suspect a truncation attack.
    static void sendCloseNotify(ChannelPipeline pipeline) {
        var tls = pipeline.get(SslHandler.class);
        if (tls != null) {
            var _ = tls.closeOutbound();
        }
    }

    /// Adds the client's certificate and other information to the attributes of gRPC calls.
    static void describe(ChannelPipeline pipeline, Attributes.Builder known) {
        var session = session(pipeline);
        if (session != null) {
            known.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
    }
}
