package io.balsa.raft.net.tcp;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.contract.TransportContract;
import io.balsa.raft.testkit.network.TransportNetwork;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class TcpTransportOverTlsContractIT extends TransportContract {
    private final Credentials credentials;
    private final TcpNetwork network;

    /// All members use the same certificate.
    TcpTransportOverTlsContractIT(@TempDir Path directory) throws IOException, TlsException {
        var authority = TestAuthority.named("members");
        var issued = authority.issue("member").write(directory, "member");
        var own = new TlsFiles.CertificateAndKey(issued.certificate(), issued.key());
        var trusted = authority.write(directory.resolve("authority.pem"));
        credentials = Credentials.open("member", new TlsFiles(own, trusted));
        network = new TcpNetwork(TcpNetwork.timing(250, 8), credentials);
    }

    @Override
    protected TransportNetwork network() {
        return network.loopback();
    }

    @Override
    protected int oversizeBytes() {
        return TcpNetwork.LIMITS.frameBytesMax();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        credentials.close();
    }
}
