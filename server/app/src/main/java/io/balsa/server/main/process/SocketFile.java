package io.balsa.server.main.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file of a Unix domain socket. It outlives a process that is killed.
public record SocketFile(Path path) {
    /// Removes a stale socket, and checks that a new one can be created.
    ///
    /// @throws IOException if a process is listening there, or the file holds data
    public void prepare() throws IOException {
        if (Files.exists(path, NOFOLLOW_LINKS)) {
            if (Files.isDirectory(path) || (Files.isRegularFile(path) && Files.size(path) > 0)) {
                throw new IOException("the file exists, and is not a socket");
            }
            if (isInUse()) {
                throw new IOException("Address already in use");
            }
            Files.delete(path);
        }
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(path));
        }
        Files.delete(path);
    }

    private boolean isInUse() throws IOException {
        try (var socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.configureBlocking(false); // A paused process may have a full backlog.
            socket.connect(UnixDomainSocketAddress.of(path));
            return true;
        } catch (ConnectException _) {
            return false;
        }
    }
}
