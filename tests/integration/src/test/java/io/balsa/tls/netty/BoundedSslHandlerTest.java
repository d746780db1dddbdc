package io.balsa.tls.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.LazyX509Certificate;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// Clients whose handshakes the JDK would keep much memory for.
class BoundedSslHandlerTest {
    /// Each takes more than half a mebibyte.
    private static final int UNUSUAL_MAX = 4;

    private static final int BYTES = UNUSUAL_MAX * (512 << 10);

    private final HandshakeMemory memory = new HandshakeMemory(BYTES);
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private X509Bundle authority;
    private X509Bundle own;

    private NettyTls port;

    @BeforeEach
    void listen(@TempDir Path directory) throws Exception {
        authority =
                new CertificateBuilder()
                        .subject("CN=ca")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        own = new CertificateBuilder().subject("CN=a").buildIssuedBy(authority);
        var trusted = Files.writeString(directory.resolve("ca.pem"), authority.getCertificatePEM());
        var file =
                Files.writeString(
                        directory.resolve("own.pem"),
                        own.getCertificatePEM() + own.getPrivateKeyPEM());
        var credentials =
                Credentials.loadOnce(new TlsFiles(new CertificateAndKey(file, file), trusted));
        port = NettyTls.forServer(credentials, ClientAuth.REQUIRE, List.of());
    }

    @AfterEach
    void close() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @ParameterizedTest
    @ValueSource(ints = {16_000, 1_000})
    void closesHandshakesWithLongListsWhileOthersHaveTheMemory(int recordBytes) throws Exception {
        assertIsBounded(
                UNUSUAL_MAX,
                () -> {
                    var server = accept();
                    server.pipeline().fireChannelRead(records(helloWithAuthorities(), recordBytes));
                    return server;
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void closesConnectionsThatEachAppendAnotherLargeCertificate(String version) throws Exception {
        // BoringSSL keeps copies of its bytes, and no objects.
        var max = OpenSsl.isAvailable() ? BYTES / 24_000 : UNUSUAL_MAX;

        assertIsBounded(max, () -> connect(dial(version, large())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aChainThatACaVouchesForNeedsNoneOfTheMemory(String version) throws Exception {
        var intermediate =
                new CertificateBuilder()
                        .subject("CN=intermediate")
                        .addSanDnsName("a".repeat(6_000))
                        .setIsCertificateAuthority(true)
                        .buildIssuedBy(authority);
        own = new CertificateBuilder().subject("CN=b").buildIssuedBy(intermediate);
        assertThat(memory.add(BYTES)).isTrue();

        var server = connect(dial(version, intermediate, authority));

        assertThat(server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess()).isTrue();
        assertThat(isOpen(server)).isTrue();
    }

    @Test
    void aCertificateThatAllClientsAppendCountsOnce() throws Exception {
        var common = large();

        for (var i = 0; i <= UNUSUAL_MAX; i++) {
            assertThat(isOpen(connect(dial("TLSv1.3", common)))).isTrue();
        }
    }

    @Test
    void closesAConnectionThatRenegotiates() throws Exception {
        var client = dial("TLSv1.2", authority);
        var server = connect(client);

        var _ = client.pipeline().get(SslHandler.class).renegotiate();
        exchange(client, server);

        assertThat(isOpen(server)).isFalse();
    }

    @Test
    void closesAConnectionThatSendsManyRecordsWithoutData() throws Exception {
        var client = dial("TLSv1.3", authority);
        var server = connect(client);

        for (var i = 0; i < 200; i++) {
            updateKeys(client);
            client.writeOutbound(Unpooled.wrappedBuffer(new byte[16_000]));
            exchange(client, server);
        }
        assertThat(isOpen(server)).isTrue();
        for (var i = 0; i < 200 && isOpen(server); i++) {
            updateKeys(client);
            exchange(client, server);
        }

        assertThat(isOpen(server)).isFalse();
    }

    @Test
    void queuesFewResponsesForAConnectionThatUpdatesItsKeysAndReadsNothing() throws Exception {
        var client = dial("TLSv1.3", authority);
        var server = connect(client);
        server.pipeline()
                .addFirst(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext context) {}
                        });

        for (var i = 0; i < 200 && isOpen(server); i++) {
            updateKeys(client);
            client.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
            exchange(client, server);
        }

        // The JDK responds to each update, and BoringSSL to all together with its next data.
        assertThat(isOpen(server)).isEqualTo(OpenSsl.isAvailable());
        if (OpenSsl.isAvailable()) {
            var unsent = server.unsafe().outboundBuffer();
            assertThat(unsent.totalPendingWriteBytes()).isLessThan(1 << 10);
        }
    }

    /// BoringSSL keeps the bytes of a certificate as they came. The JDK drops the padding.
    @Test
    void noCaVouchesForBytesAfterACertificate() throws Exception {
        var intermediate =
                new CertificateBuilder()
                        .subject("CN=intermediate")
                        .setIsCertificateAuthority(true)
                        .buildIssuedBy(authority);
        own = new CertificateBuilder().subject("CN=b").buildIssuedBy(intermediate);
        var padded = Arrays.copyOf(intermediate.getCertificate().getEncoded(), 12_000);
        assertThat(memory.add(BYTES)).isTrue();

        var server = connect(dial("TLSv1.3", List.of(new LazyX509Certificate(padded))));

        assertThat(isOpen(server)).isNotEqualTo(OpenSsl.isAvailable());
    }

    private static void updateKeys(EmbeddedChannel client) throws Exception {
        client.pipeline().get(SslHandler.class).engine().beginHandshake();
        client.flush();
    }

    /// Usual clients get in meanwhile, and unusual ones do again once another has left.
    private void assertIsBounded(int max, Callable<EmbeddedChannel> unusual) throws Exception {
        var first = unusual.call();
        var count = 1;
        while (count <= max && isOpen(unusual.call())) {
            count++;
        }

        assertThat(isOpen(first)).isTrue();
        assertThat(count).isLessThanOrEqualTo(max);
        assertThat(isOpen(connect(dial("TLSv1.3")))).isTrue();
        first.finishAndReleaseAll();
        assertThat(isOpen(unusual.call())).isTrue();
    }

    private static boolean isOpen(EmbeddedChannel server) {
        server.runPendingTasks();
        return server.isOpen();
    }

    private static X509Bundle large() throws Exception {
        return new CertificateBuilder()
                .subject("CN=ca")
                .addSanDnsName("a".repeat(14_000))
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    /// A real ClientHello, with thousands of empty names in `certificate_authorities`.
    private ByteBuf helloWithAuthorities() throws Exception {
        var names = 3_500;
        ByteBuf record = dial("TLSv1.3").readOutbound();
        var hello = Unpooled.buffer().writeBytes(record.skipBytes(5));
        record.release();
        hello.writeShort(47).writeShort(2 + 4 * names).writeShort(4 * names);
        for (var i = 0; i < names; i++) {
            hello.writeShort(2).writeShort(0x3000);
        }
        var extensions = 38;
        extensions += 1 + hello.getUnsignedByte(extensions);
        extensions += 2 + hello.getUnsignedShort(extensions);
        extensions += 1 + hello.getUnsignedByte(extensions);
        return hello.setMedium(1, hello.writerIndex() - 4)
                .setShort(extensions, hello.writerIndex() - extensions - 2);
    }

    private static ByteBuf records(ByteBuf message, int recordBytes) {
        var records = Unpooled.buffer();
        while (message.isReadable()) {
            var size = Math.min(recordBytes, message.readableBytes());
            records.writeByte(22).writeShort(0x303).writeShort(size).writeBytes(message, size);
        }
        return records;
    }

    private EmbeddedChannel accept() {
        var server = channel();
        server.pipeline().addFirst(new BoundedSslHandler(port.accept(server, 0).engine(), memory));
        return server;
    }

    private EmbeddedChannel dial(String version, X509Bundle... appended) throws Exception {
        return dial(version, Stream.of(appended).map(X509Bundle::getCertificate).toList());
    }

    private EmbeddedChannel dial(String version, List<X509Certificate> appended) throws Exception {
        var chain = new ArrayList<>(List.of(own.getCertificate()));
        chain.addAll(appended);
        var context =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .protocols(version)
                        .keyManager(
                                own.getKeyPair().getPrivate(),
                                chain.toArray(X509Certificate[]::new))
                        .trustManager(authority.getCertificate())
                        .endpointIdentificationAlgorithm(null)
                        .build();
        var client = channel();
        client.pipeline().addFirst(context.newHandler(client.alloc()));
        return client;
    }

    private EmbeddedChannel channel() {
        var channel =
                new EmbeddedChannel(
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void exceptionCaught(
                                    ChannelHandlerContext context, Throwable failure) {}
                        });
        channel.freezeTime();
        channels.add(channel);
        return channel;
    }

    /// Returns the server's side.
    private EmbeddedChannel connect(EmbeddedChannel client) {
        var server = accept();
        exchange(client, server);
        return server;
    }

    private static void exchange(EmbeddedChannel client, EmbeddedChannel server) {
        while (deliver(client, server) || deliver(server, client)) {}
    }

    private static boolean deliver(EmbeddedChannel from, EmbeddedChannel to) {
        var message = from.outboundMessages().poll();
        if (message != null) {
            to.pipeline().fireChannelRead(message).fireChannelReadComplete();
        }
        return message != null;
    }
}
