package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;

class SystemdNotifierTest {
    @TempDir private Path directory;

    @Test
    void sendsOneDatagramToAPath() throws IOException {
        var path = directory.resolve("notify").toString();

        assertThat(received(path, path)).isEqualTo("READY=1\nSTATUS=up");
    }

    @Test
    void sendsOneDatagramToAnAbstractName() throws IOException {
        var name = UUID.randomUUID().toString();

        assertThat(received("\0" + name, "@" + name)).isEqualTo("READY=1\nSTATUS=up");
    }

    @Test
    void aMissingSocketDoesNotStopTheMember() {
        var notifier = new SystemdNotifier(directory.resolve("missing").toString());

        assertThatNoException().isThrownBy(() -> notifier.send("READY=1"));
    }

    private static String received(String address, String variable) throws IOException {
        assumeTrue(Epoll.isAvailable(), "systemd runs only on Linux");
        var systemd = Socket.newSocketDomainDgram();
        try {
            systemd.bind(new DomainSocketAddress(address));
            new SystemdNotifier(variable).send("READY=1", "STATUS=up");
            var datagram = ByteBuffer.allocateDirect(64);
            datagram.limit(systemd.read(datagram, 0, datagram.capacity()));
            return UTF_8.decode(datagram).toString();
        } finally {
            systemd.close();
        }
    }
}
