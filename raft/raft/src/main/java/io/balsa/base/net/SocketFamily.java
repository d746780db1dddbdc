package io.balsa.base.net;

import io.netty.channel.Channel;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/// A kind of socket, and Netty's channels for it: epoll where available, otherwise NIO.
public enum SocketFamily {
    TCP,
    /// Unix domain sockets.
    UNIX;

    public static SocketFamily of(SocketAddress address) {
        return address instanceof InetSocketAddress ? TCP : UNIX;
    }

    /// The class of outbound connections.
    public Class<? extends Channel> channelType() {
        if (Epoll.isAvailable()) {
            return this == TCP ? EpollSocketChannel.class : EpollDomainSocketChannel.class;
        }
        return this == TCP ? NioSocketChannel.class : NioDomainSocketChannel.class;
    }

    public ServerChannel newServerChannel() {
        if (Epoll.isAvailable()) {
            return this == TCP
                    ? new EpollServerSocketChannel()
                    : new EpollServerDomainSocketChannel();
        }
        return this == TCP ? new NioServerSocketChannel() : new NioServerDomainSocketChannel();
    }

    /// The value that enables an option which only TCP has. Null leaves the option unset, because
    /// Netty would log a warning for each connection.
    public @Nullable Boolean tcpOption() {
        return this == TCP ? true : null;
    }

    /// The socket of the member at `peer`. As in etcd, a Unix socket is the file `host:port` in the
    /// working directory.
    public SocketAddress socketOf(InetSocketAddress peer) {
        var file = NetUtil.toSocketAddressString(peer.getHostString(), peer.getPort());
        return this == TCP ? peer : socketFile(file);
    }

    /// The address of the Unix socket at `path`, in the type that the channels accept.
    public static SocketAddress socketFile(String path) {
        return Epoll.isAvailable()
                ? new DomainSocketAddress(path)
                : UnixDomainSocketAddress.of(path);
    }
}
