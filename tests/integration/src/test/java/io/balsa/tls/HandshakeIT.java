package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.tls.netty.NettyTls;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLSocket;

/// Checks what both sides report when a handshake fails.
class HandshakeIT {
    private static final String FINE = "fine";
    private static final int BUFFER_BYTES = 1 << 16;

    private final TestAuthority ours = TestAuthority.named("ours");
    private final TestAuthority theirs = TestAuthority.named("theirs");

    @TempDir private Path directory = Path.of("");

    /// The reports of the listening and the connecting side.
    private record Verdict(String listening, String dialling) {}

    @Test
    void bothSidesTrustTheirOwnAuthority() throws Exception {
        assertThat(meet(of("one", ours, ours), of("two", ours, ours)))
                .isEqualTo(new Verdict(FINE, FINE));
    }

    /// As when a member on a busy machine times out before it has read the response.
    @Test
    void explainsAnAbandonedHandshake() throws Exception {
        try (var one = Credentials.unwatched("one", of("one", ours, ours), Clock.systemUTC())) {
            var dialling = one.context().createSSLEngine();
            var listening = one.context().createSSLEngine();
            dialling.setUseClientMode(true);
            listening.setUseClientMode(false);
            deliver(dialling, listening);
            dialling.closeOutbound();

            assertThat(verdict(() -> deliver(dialling, listening)))
                    .isEqualTo("it gave up during the TLS handshake, probably after a timeout");
        }
    }

    @Test
    void explainsAnAbandonedHandshakeWithTheProviderOfMembers() throws Exception {
        try (var one = Credentials.unwatched("one", of("one", ours, ours), Clock.systemUTC())) {
            var dialling = one.context().createSSLEngine();
            var listening =
                    NettyTls.forServer(one, ClientAuth.REQUIRE, List.of())
                            .accept(new EmbeddedChannel(), 0)
                            .engine();
            dialling.setUseClientMode(true);
            deliver(dialling, listening);
            dialling.closeOutbound();

            // BoringSSL reports it only with a later record.
            assertThat(
                            verdict(() ->
                                    deliver(dialling, listening)
                                            * deliver(dialling, listening)
                                            * deliver(dialling, listening)))
                    .startsWith("it gave up during the TLS handshake");
        }
    }

    /// Lets `to` process the next record of `from`, and discards the response.
    private static int deliver(SSLEngine from, SSLEngine to) throws IOException {
        var record = ByteBuffer.allocate(BUFFER_BYTES);
        from.wrap(ByteBuffer.allocate(0), record);
        to.unwrap(record.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        for (var task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
        while (to.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            to.wrap(ByteBuffer.allocate(0), record.clear());
        }
        return 1;
    }

    @Test
    void explainsAMissingCertificate() throws Exception {
        assertThat(meet(of("one", ours, ours), of("two", null, ours)))
                .isEqualTo(
                        new Verdict(
                                "it presented no certificate",
                                "it requires a client certificate, and none was presented"));
    }

    @Test
    void explainsAnUntrustedCertificate() throws Exception {
        assertThat(meet(of("one", ours, ours), of("two", theirs, ours)))
                .isEqualTo(
                        new Verdict(
                                "its certificate is not signed by a trusted CA",
                                "it rejected the presented certificate (certificate_unknown)"));
        assertThat(meet(of("one", theirs, ours), of("two", ours, ours)).dialling)
                .isEqualTo("its certificate is not signed by a trusted CA");
    }

    private TlsFiles of(String name, @Nullable TestAuthority signer, TestAuthority believed)
            throws IOException {
        var trusted = believed.write(directory.resolve(name + "-ca.pem"));
        if (signer == null) {
            return new TlsFiles(null, trusted);
        }
        var issued = signer.issue(name).write(directory, name);
        return new TlsFiles(
                new TlsFiles.CertificateAndKey(issued.certificate(), issued.key()), trusted);
    }

    /// The connection below TLS stays open until both sides have reported. Closing it earlier could
    /// reset it, and the other side might not read the alert.
    private static Verdict meet(TlsFiles listening, TlsFiles dialling) throws Exception {
        try (var one = Credentials.unwatched("one", listening, Clock.systemUTC());
                var two = Credentials.unwatched("two", dialling, Clock.systemUTC());
                var door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var dialled = new Socket(door.getInetAddress(), door.getLocalPort());
                var accepted = door.accept()) {
            var listened =
                    CompletableFuture.supplyAsync(
                            () -> listen(one, accepted), Thread::startVirtualThread);
            var said = dial(two, dialled);
            return new Verdict(listened.join(), said);
        }
    }

    /// Sends first.
    private static String listen(Credentials credentials, Socket accepted) {
        return verdict(() -> {
            var socket =
                    (SSLSocket)
                            credentials
                                    .context()
                                    .getSocketFactory()
                                    .createSocket(accepted, null, false);
            socket.setNeedClientAuth(true);
            socket.startHandshake();
            socket.getOutputStream().write(1);
            return socket.getInputStream().read();
        });
    }

    /// Reads first. With TLS 1.3 its own handshake ends before the other side has checked its
    /// certificate, so it learns the result from this read.
    private static String dial(Credentials credentials, Socket dialled) {
        return verdict(() -> {
            var socket =
                    (SSLSocket)
                            credentials
                                    .context()
                                    .getSocketFactory()
                                    .createSocket(
                                            dialled,
                                            dialled.getInetAddress().getHostAddress(),
                                            dialled.getPort(),
                                            false);
            socket.startHandshake();
            var heard = socket.getInputStream().read();
            socket.getOutputStream().write(1);
            return heard;
        });
    }

    private static String verdict(Callable<Integer> talk) {
        try {
            return talk.call() == 1 ? FINE : "hung up";
        } catch (IOException failure) {
            return TlsFailures.explain(failure).orElse("not TLS: " + failure);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
