package io.balsa.tls;

import static io.balsa.tls.TlsPolicy.Version.TLS_1_2;
import static io.balsa.tls.TlsPolicy.Version.TLS_1_3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.netty.NettyTls;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslEngine;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.KeyUsage;
import io.netty.pkitesting.X509Bundle;

import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.net.ssl.X509TrustManager;

/// Runs handshakes in memory.
class TlsPolicyTest {
    private static final String ACCEPTED = "accepted";
    private static final String HOST = "one.example";
    private static final String GCM = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String CBC = "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA";

    @TempDir private Path directory;

    private X509Bundle authority;
    private Path trusted;
    private TlsFiles member;

    @BeforeEach
    void writeFiles() throws Exception {
        authority = newAuthority();
        trusted = Files.writeString(directory.resolve("ca.pem"), authority.getCertificatePEM());
        member = files(certificate("CN=member", HOST));
    }

    @Test
    void rejectsAVersionOutsideTheRange() throws Exception {
        var old = with(new Protocols(TLS_1_2, TLS_1_2, List.of()));
        var recent = with(new Protocols(TLS_1_3, TLS_1_3, List.of()));

        assertThat(connect(member, old)).isEqualTo(ACCEPTED);
        assertThat(connect(member, recent)).isEqualTo(ACCEPTED);
        assertThat(connect(old, recent)).contains("accepts none of the offered TLS versions");
        assertThat(connect(recent, old)).contains("accepts none of the offered TLS versions");
        if (!OpenSsl.isAvailable()) { // BoringSSL does not tell what was offered.
            assertThat(connect(old, recent)).contains("TLSv1.2");
            assertThat(connect(recent, old)).contains("TLSv1.3");
        }
    }

    @Test
    void rejectsACipherSuiteThatIsNotListed() throws Exception {
        var server = with(new Protocols(TLS_1_2, TLS_1_3, List.of(CBC)));

        assertThat(connect(with(new Protocols(TLS_1_2, TLS_1_2, List.of(GCM))), server))
                .contains("no cipher suites in common");
        assertThat(connect(with(new Protocols(TLS_1_2, TLS_1_2, List.of(GCM, CBC))), server))
                .isEqualTo(ACCEPTED);
        assertThat(connect(with(new Protocols(TLS_1_3, TLS_1_3, List.of())), server))
                .isEqualTo(ACCEPTED);
    }

    @Test
    void rejectsAnotherCommonNameInBothDirections() throws Exception {
        var strict = with(new AllowedNames(List.of("first", "member"), List.of()));
        var other = files(certificate("CN=other", HOST));

        assertThat(connect(member, strict)).isEqualTo(ACCEPTED);
        assertThat(connect(other, strict)).contains("common name [other]");
        assertThat(connect(strict, other)).contains("common name [other]");
        assertThat(connect(files(certificate("CN=member,CN=other", HOST)), strict))
                .contains("common name");
        assertThat(connect(files(certificate("O=member", HOST)), strict))
                .contains("common name []");
    }

    @Test
    void rejectsACertificateForAnotherHost() throws Exception {
        var strict = with(new AllowedNames(List.of(), List.of("Two.example", "::1")));

        assertThat(connect(files(certificate("CN=a", "two.example")), strict)).isEqualTo(ACCEPTED);
        assertThat(connect(files(certificate("CN=a", "*.example")), strict)).isEqualTo(ACCEPTED);
        assertThat(connect(files(certificate("CN=a", "::1")), strict)).isEqualTo(ACCEPTED);
        assertThat(connect(files(certificate("CN=two.example", HOST)), strict))
                .contains("is valid for [one.example]");
        assertThat(connect(files(certificate("CN=a", "*.two.example")), strict))
                .contains("are allowed");
    }

    @Test
    void rejectsACertificateOnceItIsRevoked() throws Exception {
        var list = revoke();
        var client = open(member);
        var server = open(files(certificate("CN=server", HOST)).withRevocations(list));
        assertThat(connect(client, server, HOST)).isEqualTo(ACCEPTED);

        revoke(member);

        assertThat(connect(client, server, HOST)).contains("is revoked");
        assertThat(connect(server, client, HOST)).contains("is revoked");
        assertThat(connect(open(files(certificate("CN=other", HOST))), server, HOST))
                .isEqualTo(ACCEPTED);
    }

    @Test
    void followsTheRevocationListWhileOtherFilesAreBroken() throws Exception {
        var own = files(certificate("CN=server", HOST));
        var server = open(own.withRevocations(revoke()));

        Files.writeString(requireNonNull(own.own()).certificate(), "hello");
        revoke(member);
        server.poll();
        server.poll();

        assertThat(connect(open(member), server, HOST)).contains("is revoked");
    }

    @Test
    void rejectsEveryCertificateWhileTheRevocationListIsBroken() throws Exception {
        var list = revoke();
        var server = open(member.withRevocations(list));

        Files.writeString(list, "");
        server.poll();
        server.poll();
        assertThat(connect(open(member), server, HOST)).contains("cannot be checked");
        assertThatThrownBy(member.withRevocations(list)::check)
                .hasMessageContaining("contains no certificate revocation list");

        revoke();
        server.poll();
        server.poll();
        assertThat(connect(open(member), server, HOST)).isEqualTo(ACCEPTED);
    }

    @Test
    void presentsASeparateCertificateAsAClient() throws Exception {
        var server = files(certificate("CN=a", HOST).addExtendedKeyUsageServerAuth());
        var client = files(certificate("CN=a", HOST).addExtendedKeyUsageClientAuth());
        var both = server.withOutbound(client.own()).asPeer();

        assertThat(connect(both, both)).isEqualTo(ACCEPTED);
        assertThat(connect(server, both)).contains("lacks extendedKeyUsage=clientAuth");
        assertThatThrownBy(both.withOutbound(server.own())::check)
                .hasMessageContaining("extendedKeyUsage=clientAuth");
    }

    @Test
    void acceptsAKeyUsageWithoutSignaturesAndChecksTheRest() throws Exception {
        var recipe = certificate("CN=a", HOST).setKeyUsage(true, KeyUsage.keyEncipherment);
        var unusual = files(recipe).asPeer();
        var foreign = files(recipe.buildIssuedBy(newAuthority()));
        var serverOnly = files(recipe.copy().addExtendedKeyUsageServerAuth());
        var old = lenient(files(expired(recipe)));

        assertThat(connect(unusual, unusual)).isEqualTo(ACCEPTED);
        assertThat(connect(open(unusual), open(unusual), "two.example")).contains("not valid for");
        assertThat(connect(foreign, unusual)).contains("not signed by a trusted CA");
        assertThat(connect(serverOnly, unusual)).contains("lacks extendedKeyUsage=clientAuth");
        assertThat(connect(old, unusual)).contains("has expired");
        for (var other : List.of(unusual, member)) {
            assertThat(secondAttempt(unusual, other, HOST)).isEqualTo(ACCEPTED);
            assertThat(secondAttempt(other, unusual, HOST)).isEqualTo(ACCEPTED);
            assertThat(secondAttempt(other, unusual, "two.example")).contains("not valid for");
            assertThat(secondAttempt(foreign, other, HOST)).contains("not signed by a trusted CA");
            assertThat(secondAttempt(serverOnly, other, HOST))
                    .contains("lacks extendedKeyUsage=clientAuth");
            assertThat(secondAttempt(old, other, HOST)).contains("has expired");
        }
    }

    /// Otherwise a session would outlast the certificates that were verified for it.
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void resumesNoSessionAsAServerOrAsAClient(String version) throws Exception {
        var own = open(member);
        var verified = new AtomicInteger();
        var issued = certificate("CN=other", HOST).buildIssuedBy(authority);
        var keys = issued.toKeyManagerFactory();
        var counting =
                new X509TrustManager() {
                    @Override
                    public void checkClientTrusted(X509Certificate[] chain, String keyExchange) {
                        verified.incrementAndGet();
                    }

                    @Override
                    public void checkServerTrusted(X509Certificate[] chain, String keyExchange) {
                        verified.incrementAndGet();
                    }

                    @Override
                    public X509Certificate[] getAcceptedIssuers() {
                        return new X509Certificate[0];
                    }
                };
        var client =
                SslContextBuilder.forClient()
                        .keyManager(keys)
                        .trustManager(counting)
                        .sslProvider(SslProvider.JDK)
                        .protocols(version)
                        .build();
        var server =
                SslContextBuilder.forServer(keys)
                        .clientAuth(ClientAuth.REQUIRE)
                        .trustManager(counting)
                        .sslProvider(SslProvider.JDK)
                        .protocols(version)
                        .build();
        Side otherClient = channel -> client.newHandler(channel.alloc(), HOST, 2380);
        Side otherServer = channel -> server.newHandler(channel.alloc());
        var ownClient = dialling(NettyTls.forClient(own, List.of()), HOST);
        var ownServer = accepting(NettyTls.forServer(own, ClientAuth.REQUIRE, List.of()));

        var counts = new ArrayList<Integer>();
        for (var sides :
                List.of(
                        List.of(otherClient, otherServer),
                        List.of(otherClient, ownServer),
                        List.of(ownClient, otherServer))) {
            for (var i = 0; i < 3; i++) {
                assertThat(connect(sides.getFirst(), sides.getLast())).isEqualTo(ACCEPTED);
            }
            counts.add(verified.getAndSet(0));
        }

        // Without Balsa, each side verifies the other once.
        assertThat(counts).containsExactly(2, 3, 3);
    }

    @Test
    void takesNoCommonNameForAHostName() throws Exception {
        assertThat(connect(member, files(new CertificateBuilder().subject("CN=" + HOST))))
                .contains("not valid for");
    }

    @Test
    void verifiesAHostNameWithAnUnderscore() throws Exception {
        var server = open(files(certificate("CN=a", "shop_etcd_1")));
        var untrusted = files(certificate("CN=a", "shop_etcd_1").buildIssuedBy(newAuthority()));

        assertThat(connect(open(member), server, "shop_etcd_1")).isEqualTo(ACCEPTED);
        assertThat(connect(open(member), server, "shop_etcd_2")).contains("not valid for");
        assertThat(connect(open(member), open(untrusted), "shop_etcd_1"))
                .contains("not signed by a trusted CA");
    }

    @ParameterizedTest
    @EnumSource(names = {"ecp256", "ecp384", "rsa2048", "ed25519"})
    void acceptsEveryKindOfKey(CertificateBuilder.Algorithm algorithm) throws Exception {
        var files = files(certificate("CN=a", HOST).algorithm(algorithm));

        assertThat(connect(files, files)).isEqualTo(ACCEPTED);
    }

    @Test
    void acceptsAnUnusualKeyOfTheOtherSide() throws Exception {
        var edwards =
                files(certificate("CN=a", HOST).algorithm(CertificateBuilder.Algorithm.ed25519));

        assertThat(secondAttempt(member, edwards, HOST)).isEqualTo(ACCEPTED);
        assertThat(secondAttempt(edwards, member, HOST)).isEqualTo(ACCEPTED);
    }

    @Test
    void getsAnUnusualCertificateThatIsOptional() throws Exception {
        var edwards = certificate("CN=a", HOST).algorithm(CertificateBuilder.Algorithm.ed25519);
        var client = dialling(NettyTls.forClient(open(files(edwards)), List.of()), HOST);
        var tls = NettyTls.forServer(open(member), ClientAuth.OPTIONAL, List.of());
        var server = tls.accept(new EmbeddedChannel(), 0);

        assertThat(connect(client, _ -> server)).isEqualTo(ACCEPTED);
        assertThat(server.engine().getSession().getPeerPrincipal().getName()).isEqualTo("CN=a");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void usesBoringSslUnlessItIsTurnedOff() throws Exception {
        var tls = NettyTls.forServer(open(member), ClientAuth.REQUIRE, List.of());

        assertThat(tls.accept(new EmbeddedChannel(), 0).engine() instanceof OpenSslEngine)
                .isNotEqualTo(Boolean.getBoolean("io.netty.handler.ssl.noOpenSsl"));
    }

    @Test
    void usesAnExpiredCertificateOnlyIfToldToAndOthersRejectIt() throws Exception {
        var expired = files(expired(certificate("CN=a", HOST)));

        assertThatThrownBy(expired::check).hasMessageContaining("expired");
        assertThat(connect(member, lenient(expired))).contains("has expired");
    }

    @Test
    void generatesACertificateForMembersThatVerifyNothing() throws Exception {
        var policy = new TlsPolicy(Protocols.DEFAULT, AllowedNames.ANY, Verification.NONE, true);
        var auto = new TlsFiles(null, null).asPeer().with(policy);

        assertThat(connect(auto, auto)).isEqualTo(ACCEPTED);
        assertThat(connect(member, auto)).contains("not signed by a trusted CA");
    }

    @Test
    void keepsASelfSignedCertificateUntilItExpires() throws Exception {
        var own = new CertificateAndKey(directory.resolve("a/cert"), directory.resolve("a/key"));
        var hosts = List.of(HOST, "10.0.0.1", "::1");
        new SelfSignedCertificate(hosts, Duration.ofMinutes(-1)).writeIfUnusable(own);
        var certificate = new SelfSignedCertificate(hosts, Duration.ofDays(1));

        certificate.writeIfUnusable(own);
        var content = Files.readString(own.certificate());
        certificate.writeIfUnusable(own);

        assertThat(own.certificate()).hasContent(content);
        assertThat(Files.getPosixFilePermissions(own.key()))
                .allMatch(permission -> permission.name().startsWith("OWNER"));
        var server = open(new TlsFiles(own, trusted));
        var client = open(new TlsFiles(member.own(), own.certificate()));
        assertThat(hosts).allMatch(host -> connect(client, server, host).equals(ACCEPTED));
        assertThat(connect(client, server, "two.example")).contains("not valid for");
    }

    private static X509Bundle newAuthority() throws Exception {
        return new CertificateBuilder()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    /// The builder's own method takes neither wildcards nor underscores.
    private static CertificateBuilder certificate(String subject, String host) throws Exception {
        var kind = host.contains(":") ? GeneralName.iPAddress : GeneralName.dNSName;
        var names = new GeneralNames(new GeneralName(kind, host)).getEncoded();
        return new CertificateBuilder()
                .subject(subject)
                .addExtensionOctetString(Extension.subjectAlternativeName.getId(), false, names);
    }

    private static CertificateBuilder expired(CertificateBuilder certificate) {
        return certificate.copy().notAfter(Instant.now().minusSeconds(60));
    }

    private TlsFiles files(CertificateBuilder certificate) throws Exception {
        return files(certificate.buildIssuedBy(authority));
    }

    private TlsFiles files(X509Bundle issued) throws Exception {
        var file = Files.createTempFile(directory, null, null);
        Files.writeString(file, issued.getCertificatePEM() + issued.getPrivateKeyPEM());
        return new TlsFiles(new CertificateAndKey(file, file), trusted);
    }

    private TlsFiles with(Protocols protocols) {
        return member.with(new TlsPolicy(protocols, AllowedNames.ANY, Verification.MUTUAL, true));
    }

    private TlsFiles with(AllowedNames names) {
        return member.with(new TlsPolicy(Protocols.DEFAULT, names, Verification.MUTUAL, true));
    }

    private static TlsFiles lenient(TlsFiles files) {
        return files.with(
                new TlsPolicy(Protocols.DEFAULT, AllowedNames.ANY, Verification.MUTUAL, false));
    }

    /// Writes a revocation list.
    private Path revoke(TlsFiles... revoked) throws Exception {
        var list = new JcaX509v2CRLBuilder(authority.getCertificate(), Date.from(Instant.EPOCH));
        for (var files : revoked) {
            var chain =
                    Pem.certificates(Files.readAllBytes(requireNonNull(files.own()).certificate()));
            list.addCRLEntry(chain.getFirst().getSerialNumber(), Date.from(Instant.EPOCH), 0);
        }
        var signer =
                new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(authority.getKeyPair().getPrivate());
        return Files.write(directory.resolve("revoked.crl"), list.build(signer).getEncoded());
    }

    private static Credentials open(TlsFiles files) throws TlsException {
        return Credentials.unwatched("a test", files, Clock.systemUTC());
    }

    private static String connect(TlsFiles client, TlsFiles server) throws TlsException {
        return connect(open(client), open(server), HOST);
    }

    /// Returns [#ACCEPTED], or what the two sides report.
    private static String connect(Credentials client, Credentials server, String host) {
        var clientAuth =
                server.policy().verification().isMutual() ? ClientAuth.REQUIRE : ClientAuth.NONE;
        return connect(
                dialling(NettyTls.forClient(client, List.of()), host),
                accepting(NettyTls.forServer(server, clientAuth, List.of())));
    }

    /// BoringSSL can find out only in the handshake that it does not support the other side.
    private static String secondAttempt(TlsFiles client, TlsFiles server, String host)
            throws TlsException {
        var dials = dialling(NettyTls.forClient(open(client), List.of()), host);
        var accepts = accepting(NettyTls.forServer(open(server), ClientAuth.REQUIRE, List.of()));
        var _ = connect(dials, accepts);
        return connect(dials, accepts);
    }

    private static Side dialling(NettyTls tls, String host) {
        return channel -> tls.dial(channel, InetSocketAddress.createUnresolved(host, 2380), 0);
    }

    private static Side accepting(NettyTls tls) {
        return channel -> tls.accept(channel, 0);
    }

    /// One side of a connection.
    private interface Side {
        SslHandler handler(Channel channel);
    }

    private static String connect(Side client, Side server) {
        var dialling = new EmbeddedChannel();
        var listening = new EmbeddedChannel();
        var inbound = server.handler(listening);
        var outbound = client.handler(dialling);
        listening.pipeline().addLast(inbound);
        dialling.pipeline().addLast(outbound);
        while (deliver(dialling, listening) || deliver(listening, dialling)) {}
        return outcome(inbound, outbound);
    }

    /// Returns whether there was anything to deliver.
    private static boolean deliver(EmbeddedChannel from, EmbeddedChannel to) {
        var message = from.outboundMessages().poll();
        if (message != null) {
            to.pipeline().fireChannelRead(message).fireChannelReadComplete();
        }
        return message != null;
    }

    private static String outcome(SslHandler... sides) {
        var handshakes = Stream.of(sides).map(SslHandler::handshakeFuture).toList();
        if (handshakes.stream().allMatch(handshake -> handshake.isSuccess())) {
            return ACCEPTED;
        }
        return handshakes.stream()
                .flatMap(handshake -> Stream.ofNullable(handshake.cause()))
                .flatMap(failure -> TlsFailures.explain(failure).stream())
                .toList()
                .toString();
    }
}
