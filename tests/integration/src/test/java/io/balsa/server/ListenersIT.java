package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.main.startup.StartException;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.StatusRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.Map;

class ListenersIT {
    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void eachListenerServesOnlyItsPurpose() throws Exception {
        var directory = members.directory();
        var http = UnixDomainSocketAddress.of(directory.resolve("http"));
        var metrics = UnixDomainSocketAddress.of(directory.resolve("metrics"));
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(http)
                .close(); // Stays as a file.

        var server =
                members.alone(
                        Map.of(
                                "internal.http_only_urls", "unix://" + http,
                                "metrics.listen_addr", "unix://" + metrics));

        var grpc = MaintenanceGrpc.newBlockingStub(members.channel(server));
        assertThat(grpc.status(StatusRequest.getDefaultInstance()).getLeader()).isPositive();
        assertThat(get(server.clientAddress().socketAddress(), "/status"))
                .startsWith("HTTP/1.1 404")
                .contains("send HTTP requests to unix://" + http);
        assertThat(get(http, "/status")).startsWith("HTTP/1.1 200");
        assertThat(get(metrics, "/livez")).startsWith("HTTP/1.1 200");
        assertThat(get(metrics, "/status")).startsWith("HTTP/1.1 404");
        server.close();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void replacesNeitherALiveSocketNorAFileWithData() throws Exception {
        var directory = members.directory();
        var live = directory.resolve("live");
        var data = Files.writeString(directory.resolve("data"), "data");
        var urls = Map.of("http.listen_addr", "unix://%s,unix://%s".formatted(live, data));
        try (var other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(live));

            assertThatThrownBy(() -> members.alone(urls))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining(live + ": Address already in use")
                    .hasMessageContaining(data + ": the file exists, and is not a socket");
        }
        assertThat(data).hasContent("data");
    }

    private static String get(SocketAddress address, String path) throws IOException {
        try (var socket = SocketChannel.open(address)) {
            var head = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.write(UTF_8.encode(head));
            return new String(Channels.newInputStream(socket).readAllBytes(), UTF_8);
        }
    }
}
