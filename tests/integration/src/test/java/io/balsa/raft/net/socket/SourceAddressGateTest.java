package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.net.socket.ConnectionFilter.SourceAddressGate;
import io.balsa.raft.net.socket.SourceAddressCheck.Resolver;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsPolicy;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.TlsPolicy.Version;
import io.balsa.tls.netty.NettyTls;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

class SourceAddressGateTest {
    /// As a member does whose handshake has timed out.
    @Test
    void doesNotBlameTheCertificateOfACallerThatCancelsTheHandshake() throws Exception {
        var protocols = new Protocols(Version.TLS_1_2, Version.TLS_1_2, List.of());
        var policy = new TlsPolicy(protocols, AllowedNames.ANY, Verification.NONE, true);
        var credentials = Credentials.loadOnce(new TlsFiles(null, null).asPeer().with(policy));
        var server = NettyTls.forServer(credentials, ClientAuth.REQUIRE, List.of()).context();
        var client = NettyTls.forClient(credentials, List.of()).context();
        var reasons = new ArrayList<String>();
        var listening = new EmbeddedChannel();
        var check = new SourceAddressCheck(listening.eventLoop(), Resolver.SYSTEM, List::of);
        var gate = new SourceAddressGate(check, InetAddress.getLoopbackAddress(), reasons::add);
        listening.pipeline().addLast(server.newHandler(listening.alloc()), gate);
        var dialling = new EmbeddedChannel();
        dialling.pipeline().addLast(client.newHandler(dialling.alloc()));

        var _ = dialling.close();
        dialling.outboundMessages().forEach(listening.pipeline()::fireChannelRead);

        assertThat(reasons).containsExactly("it cancelled the TLS handshake, as after a timeout");
    }
}
