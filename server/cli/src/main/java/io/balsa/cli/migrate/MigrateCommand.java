package io.balsa.cli.migrate;

import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.member.SecurityOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.Endpoint;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa migrate`.
@Command(
        name = "migrate",
        description = {
            "Replicates writes from a running etcd until its clients switch to Balsa.",
            "Start from a snapshot of etcd (balsa snapshot restore --keep-revisions).",
            "Then run this command, and run it again with --switch to cut over.",
            "Revision numbers are preserved, so nothing else may write to Balsa until then."
        })
public final class MigrateCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--from",
            required = true,
            split = ",",
            converter = ConnectionOptions.Converter.class,
            paramLabel = "HOST:PORT",
            description = "Client addresses of the etcd members, preferably all.")
    private List<Endpoint> from = List.of();

    @Option(
            names = "--from-cacert",
            paramLabel = "FILE",
            description = "Use TLS for etcd, and verify its certificates with this CA bundle.")
    private @Nullable Path authorities;

    @Option(
            names = "--from-cert",
            paramLabel = "FILE",
            description = "TLS client certificate for etcd; requires --from-key.")
    private @Nullable Path certificate;

    @Option(
            names = "--from-key",
            paramLabel = "FILE",
            description = "Private key of that certificate.")
    private @Nullable Path key;

    @Option(
            names = "--from-user",
            paramLabel = "NAME[:PASSWORD]",
            description = "An etcd user with the role root, if authentication is enabled.")
    private @Nullable String user;

    @Option(
            names = "--switch",
            description = {
                "Once Balsa has caught up, make etcd reject puts, copy the rest, and exit.",
                "Writes are unavailable for about a second, plus the time clients take to switch."
            })
    private boolean isSwitch;

    @Override
    public Integer call() throws InterruptedException {
        var out = spec.commandLine().getOut();
        var security = SecurityOptions.security(authorities, certificate, key);
        try (var etcd = new EtcdConnection("etcd", from, security, SecurityOptions.login(user));
                var balsa =
                        new EtcdConnection(
                                "Balsa",
                                connection.endpoints(),
                                connection.security(),
                                connection.login())) {
            var migration =
                    new Migration(
                            etcd,
                            balsa,
                            line -> {
                                out.println(line);
                                out.flush();
                            });
            migration.check();
            migration.run(isSwitch);
        }
        return ExitCode.OK;
    }
}
