package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.OpenResources;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.Listener;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.ClientTls;
import io.balsa.tls.Credentials;
import io.balsa.tls.SelfSignedCertificate;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// Loads a port's certificates, which are reloaded on change until the member stops.
final class CertificateLoader {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateLoader.class);

    private CertificateLoader() {}

    /// With `tls.auto`, generates the client port's certificate unless a valid one exists.
    static void generateIfAuto(ServerConfig config, ClientTls tls) throws StartException {
        var validity = tls.autoValidity();
        if (validity == null) {
            return;
        }
        var files = requireNonNull(tls.files().own());
        try {
            new SelfSignedCertificate(hosts(config), validity).writeIfUnusable(files);
        } catch (IOException failure) {
            throw new StartException(
                    "cannot generate the certificate %s: %s"
                            .formatted(files.certificate(), failure),
                    failure);
        }
        LOG.info("clients that verify certificates must trust {}", files.certificate());
    }

    /// The names under which clients may reach this member.
    private static List<String> hosts(ServerConfig config) {
        var listening =
                config.listeners().stream()
                        .map(Listener::url)
                        .filter(url -> !url.isUnix())
                        .map(ListenUrl::address);
        var advertised = Stream.of(config.node().advertised(), config.clientAddress(0));
        var named =
                Stream.concat(listening, advertised)
                        .filter(address -> !address.isWildcard())
                        .map(Address::host);
        return Stream.concat(Stream.of("localhost", "127.0.0.1"), named).distinct().toList();
    }

    /// @param name the port's name in log lines
    static Credentials open(OpenResources parts, String name, TlsFiles files)
            throws StartException {
        try {
            return parts.add(Credentials.open(name, files));
        } catch (TlsException broken) {
            throw new StartException(
                    "cannot set up TLS for %s: %s".formatted(name, broken.getMessage()), broken);
        }
    }
}
