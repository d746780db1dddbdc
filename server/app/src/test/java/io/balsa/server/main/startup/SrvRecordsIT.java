package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.server.main.startup.IntentReader.SrvRecords;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// Against a DNS server on the loopback interface.
class SrvRecordsIT {
    private static final int HEADER_BYTES = 12;
    private static final int SERVER_FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;

    private static final Map<String, List<String>> ZONE =
            Map.of(
                    "_etcd-server._tcp.example.com", List.of("B.example.com", "a.example.com"),
                    "_etcd-server-ssl._tcp.example.com", List.of("c.example.com"),
                    "_etcd-server-ssl-blue._tcp.example.com", List.of("d.example.com"),
                    "_etcd-server-broken._tcp.example.com", List.of("e.example.com"));

    private DatagramSocket socket;
    private SrvRecords records;

    @BeforeEach
    void startServer() throws IOException {
        socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        records = new SrvRecords("dns://127.0.0.1:" + socket.getLocalPort());
        Thread.startVirtualThread(this::serve);
    }

    @AfterEach
    void stopServer() {
        socket.close();
    }

    private void serve() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                packet.setLength(respond(ByteBuffer.wrap(packet.getData())));
                socket.send(packet);
            }
        } catch (IOException _) {
            // The test has closed the socket.
        }
    }

    /// Turns a query into its response (RFC 1035 §4.1, RFC 2782), and returns the length.
    private static int respond(ByteBuffer message) {
        var name = new StringJoiner(".");
        message.position(HEADER_BYTES);
        for (int length; (length = message.get()) > 0; ) {
            var label = new byte[length];
            message.get(label);
            name.add(new String(label, US_ASCII));
        }
        message.getInt(); // Type and class.
        var targets = ZONE.getOrDefault(name.toString(), List.of());
        var error = name.toString().contains("ssl-broken") ? SERVER_FAILURE : NO_SUCH_NAME;
        message.putShort(2, (short) (0x8580 | (targets.isEmpty() ? error : 0)));
        message.putShort(6, (short) targets.size());
        for (var target : targets) {
            message.putShort((short) (0xc000 | HEADER_BYTES)).putInt(33 << 16 | 1).putInt(60);
            message.putShort((short) (target.length() + 8)).putInt(0).putShort((short) 2380);
            for (var label : target.split("\\.", -1)) {
                message.put((byte) label.length()).put(label.getBytes(US_ASCII));
            }
            message.put((byte) 0);
        }
        return message.position();
    }

    private List<String> urls(String suffix) throws IOException {
        return records.members("example.com", suffix).members().values().stream()
                .flatMap(member -> member.urls().stream())
                .toList();
    }

    @Test
    void combinesBothServicesInAnOrderThatAllMembersAgreeOn() throws IOException {
        assertThat(urls(""))
                .containsExactly(
                        "http://a.example.com:2380",
                        "http://b.example.com:2380",
                        "https://c.example.com:2380");
    }

    @Test
    void aSuffixSelectsOneClusterOfTheDomain() throws IOException {
        assertThat(urls("blue")).containsExactly("https://d.example.com:2380");
    }

    @Test
    void namesTheRecordsThatAreMissing() {
        assertThatThrownBy(() -> urls("red"))
                .hasMessageContaining("no SRV records for _etcd-server-ssl-red._tcp.example.com");
    }

    @Test
    void usesNoListThatMayBeIncomplete() {
        assertThatThrownBy(() -> urls("broken")).hasMessageContaining("cannot query the DNS");
    }
}
