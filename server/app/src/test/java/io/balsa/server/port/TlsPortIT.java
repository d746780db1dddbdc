package io.balsa.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.netty.NettyTls;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.ClientAuth;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/// Checks the client port over TLS with common clients.
class TlsPortIT {
    @RegisterExtension final PortFixture fixture = new PortFixture();

    @TempDir private Path directory = Path.of("");

    private final TestAuthority authority = TestAuthority.named("ours");
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private TlsFiles anonymous = new TlsFiles(null, null);
    private TlsFiles server = anonymous;
    private TlsFiles client = anonymous;

    @BeforeEach
    void writeFiles() throws IOException {
        var trusted = authority.write(directory.resolve("ca.pem"));
        anonymous = new TlsFiles(null, trusted);
        server = new TlsFiles(own(authority, "server"), trusted);
        client = new TlsFiles(own(authority, "client"), trusted);
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void servesGrpcAndHttpOnOnePort() throws Exception {
        var port = port(ClientAuth.NONE);

        assertThat(EchoService.say(grpc(port, anonymous), "hello")).isEqualTo("hello");
        assertThat(get(port, anonymous, HttpClient.Version.HTTP_1_1)).isEqualTo("/healthz false");
        assertThat(get(port, anonymous, HttpClient.Version.HTTP_2)).isEqualTo("/healthz false");
    }

    @Test
    void identifiesAClientByItsCertificate() throws Exception {
        var port = port(ClientAuth.OPTIONAL);

        assertThat(get(port, client, HttpClient.Version.HTTP_1_1)).isEqualTo("/healthz true");
        assertThat(get(port, anonymous, HttpClient.Version.HTTP_1_1)).isEqualTo("/healthz false");
    }

    @Test
    void rejectsAClientWithoutARequiredCertificate() throws Exception {
        var port = port(ClientAuth.REQUIRE);
        var outsider =
                new TlsFiles(own(TestAuthority.named("theirs"), "theirs"), server.authorities());

        assertThat(EchoService.say(grpc(port, client), "hello")).isEqualTo("hello");
        for (var rejected : List.of(anonymous, outsider)) {
            assertThatThrownBy(() -> get(port, rejected, HttpClient.Version.HTTP_1_1))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> EchoService.say(grpc(port, rejected), "hello"))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            failure ->
                                    assertThat(failure.getStatus().getCode())
                                            .isEqualTo(Status.Code.UNAVAILABLE));
        }
    }

    @Test
    void isNotTrustedByClientsOfAnotherCa() throws Exception {
        var port = port(ClientAuth.NONE);
        var trusted = TestAuthority.named("theirs").write(directory.resolve("theirs-ca.pem"));

        assertThatThrownBy(
                        () -> get(port, new TlsFiles(null, trusted), HttpClient.Version.HTTP_1_1))
                .isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void tellsPlaintextClientsToUseTls() throws Exception {
        var port = port(ClientAuth.NONE);

        assertThat(fixture.exchange(port, "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .contains("this port requires TLS: use https://");
    }

    @Test
    void sendsCloseNotifyAfterTheLastResponse() throws Exception {
        var port = port(ClientAuth.NONE);
        var request = "GET /%zz HTTP/1.1\r\nHost: x\r\n\r\n";

        try (var socket = socket(port)) {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            // Without TLS `close_notify`, reading to the end would fail.
            var reply = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            assertThat(reply).startsWith("HTTP/1.1 400 ").contains("invalid percent-encoding");
        }
    }

    @Test
    void showsNewConnectionsANewCertificateAndKeepsTheOpenOnes() throws Exception {
        var port = port(ClientAuth.NONE);
        var channel = grpc(port, anonymous);
        EchoService.say(channel, "before");
        var first = serial(port);

        own(authority, "server");
        var start = System.nanoTime();
        while (serial(port).equals(first)) {
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(60));
            Thread.onSpinWait();
        }

        assertThat(EchoService.say(channel, "after")).isEqualTo("after");
        assertThat(get(port, anonymous, HttpClient.Version.HTTP_1_1)).isEqualTo("/healthz false");
    }

    private String serial(ClientPort port) throws Exception {
        try (var socket = socket(port)) {
            socket.startHandshake();
            var certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return certificate.getSerialNumber().toString();
        }
    }

    private SSLSocket socket(ClientPort port) throws Exception {
        return (SSLSocket)
                credentials(anonymous)
                        .context()
                        .getSocketFactory()
                        .createSocket(
                                InetAddress.getLoopbackAddress(),
                                PortFixture.address(port).getPort());
    }

    private TlsFiles.CertificateAndKey own(TestAuthority signer, String name) throws IOException {
        var keyValue = signer.issue(name).write(directory, name);
        return new TlsFiles.CertificateAndKey(keyValue.certificate(), keyValue.key());
    }

    private ClientPort port(ClientAuth demand) throws Exception {
        HttpHandler handler =
                request -> {
                    var text =
                            request.target().path() + " " + request.connection().hasCertificate();
                    return completedStage(HttpResponse.text(200, text));
                };
        var tls = NettyTls.forServer(credentials(server), demand, ClientPort.PROTOCOLS);
        var services = List.of(new EchoService());
        var port =
                new ClientPort(
                        ClientPortLimits.defaults(),
                        new Ledger(1 << 30),
                        PortFixture.BY_ADDRESS,
                        fixture.calls);
        return fixture.listen(port, new ClientPort.Handlers(services, handler), tls);
    }

    private String get(ClientPort port, TlsFiles files, HttpClient.Version version)
            throws Exception {
        var context = credentials(files).context();
        try (var http = HttpClient.newBuilder().version(version).sslContext(context).build()) {
            var uri =
                    URI.create(
                            "https://127.0.0.1:%d/healthz"
                                    .formatted(PortFixture.address(port).getPort()));
            var request = java.net.http.HttpRequest.newBuilder(uri).build();
            var response = http.send(request, BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(version);
            return response.body();
        }
    }

    private ManagedChannel grpc(ClientPort port, TlsFiles files) throws Exception {
        var tls = NettyTls.forClient(credentials(files), List.of(NettyTls.HTTP_2));
        var channel =
                NettyChannelBuilder.forAddress("127.0.0.1", PortFixture.address(port).getPort())
                        .sslContext(tls.context())
                        .build();
        open.push(() -> channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS));
        return channel;
    }

    private Credentials credentials(TlsFiles files) throws Exception {
        return keep(Credentials.open("a test", files));
    }

    private <T extends AutoCloseable> T keep(T resource) {
        open.push(resource);
        return resource;
    }
}
