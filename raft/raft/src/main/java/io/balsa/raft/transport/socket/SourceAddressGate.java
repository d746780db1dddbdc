package io.balsa.raft.transport.socket;

import io.balsa.tls.CertificateNames;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

import javax.net.ssl.SSLPeerUnverifiedException;

/// Follows the TLS handler of an inbound connection, and holds back what it receives until
/// [SourceAddressCheck] has passed it. Then it removes itself. The socket is not read meanwhile.
final class SourceAddressGate extends ChannelInboundHandlerAdapter {
    private final SourceAddressCheck check;
    private final InetAddress source;
    private final Consumer<String> onRejected;
    private final Queue<Object> held = new ArrayDeque<>();

    /// @param onRejected takes the reason, before the connection is closed
    SourceAddressGate(SourceAddressCheck check, InetAddress source, Consumer<String> onRejected) {
        this.check = check;
        this.source = source;
        this.onRejected = onRejected;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        context.fireUserEventTriggered(event);
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            context.channel().config().setAutoRead(false);
            try {
                var session = context.pipeline().get(SslHandler.class).engine().getSession();
                var names = CertificateNames.of((X509Certificate) session.getPeerCertificates()[0]);
                var unused =
                        check.matches(names, source)
                                .thenAccept(isMatch -> onChecked(context, names, isMatch));
            } catch (SSLPeerUnverifiedException e) {
                // A certificate is required, but Netty reports a cancelled handshake as a success.
                reject(context, "it cancelled the TLS handshake, as after a timeout");
            } catch (CertificateParsingException unreadable) {
                reject(context, "its certificate cannot be read: " + unreadable.getMessage());
            }
        }
    }

    private void onChecked(ChannelHandlerContext context, CertificateNames names, boolean isMatch) {
        if (!isMatch) {
            reject(
                    context,
                    ("its certificate is for %s, but it connects from %s. Add that address to the"
                                    + " certificate, or turn the check off if peers connect"
                                    + " through NAT or a proxy")
                            .formatted(String.join(", ", names.hosts()), source.getHostAddress()));
        } else if (!context.isRemoved()) {
            context.channel().config().setAutoRead(true);
            while (!held.isEmpty()) {
                context.fireChannelRead(held.remove());
            }
            context.fireChannelReadComplete();
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
        }
    }

    private void reject(ChannelHandlerContext context, String why) {
        onRejected.accept(why);
        var unused = context.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        held.add(message);
    }

    /// Not passed on, because later handlers would ask for more.
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {}

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        while (!held.isEmpty()) {
            ReferenceCountUtil.release(held.remove());
        }
    }
}
