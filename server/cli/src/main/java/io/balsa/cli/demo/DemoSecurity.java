package io.balsa.cli.demo;

import io.balsa.cli.auth.AuthCommand.RootUser;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.tls.Pki;
import io.balsa.cli.tls.Pki.Subject;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.server.main.process.TlsDirectory.Port;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;

/// The certificates and the user `root` of `balsa demo --secure`.
record DemoSecurity(Pki pki) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// @param directory the demo's directory
    static DemoSecurity in(Path directory) {
        return new DemoSecurity(new Pki(directory.resolve("tls"), Instant.now()));
    }

    /// Creates the certificates, or renews those of an earlier run.
    void prepare(List<DemoMember> members) throws IOException {
        try {
            if (!pki.exists()) {
                pki.create(members.stream().map(m -> Subject.member(name(m))).toList(), Pki.DAYS);
                return;
            }
            for (var directory : pki.issued()) {
                var obstacle = pki.renew(directory, Pki.DAYS);
                if (obstacle != null) {
                    throw CommandLineFailure.failed(obstacle);
                }
            }
        } catch (GeneralSecurityException failure) {
            throw CommandLineFailure.failed("cannot create certificates: " + failure, failure);
        }
    }

    private static String name(DemoMember member) {
        return "member-" + member.id();
    }

    /// The section for a member's configuration file.
    String configurationText(DemoMember member) {
        return "%n[tls]%ndir = '%s'%n".formatted(pki.member(name(member)).path());
    }

    void enableAuthentication(DemoMember member) {
        var options = ClientOptions.of(member.client().toString()).withTimeout(TIMEOUT);
        try (var client = BalsaClient.of(options.withSecurity(connection()))) {
            RootUser.createAndEnable(client.asyncUsers()).join();
        } catch (CompletionException failure) {
            throw CommandLineFailure.failed(
                    "cannot enable authentication: " + failure.getMessage(), failure);
        }
    }

    /// Commands that show what is protected.
    ///
    /// @param options the options that commands need to reach the members, with a leading space
    String instructions(DemoMember member, String options) {
        return """

        All connections use mutual TLS, and authentication is enabled. Try in another terminal:

          export TLS=%1$s
          export BALSA_TLS_DIR=$TLS/clients/root

          ./balsa put greeting hello%2$s
          ./balsa status%2$s

          ./balsa tls client ann --dir $TLS
          ./balsa get greeting --tls-dir $TLS/clients/ann%2$s   # rejected: ann has no permission
          ./balsa tls renew --dir $TLS   # the members reload their certificates

          cd $BALSA_TLS_DIR
          curl --cacert ca.pem --cert cert.pem --key key.pem https://%3$s/kv/greeting
          etcdctl --cacert ca.pem --cert cert.pem --key key.pem --endpoints %3$s get greeting

        Ctrl-C stops all members.
        """
                .formatted(pki.root(), options, member.client());
    }

    ConnectionSecurity.Tls connection() {
        var root = pki.client(RootUser.NAME);
        var own = root.own(Port.CLIENT);
        return new ConnectionSecurity.Tls(
                root.authorities(Port.CLIENT), own.certificate(), own.key());
    }
}
