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
            "Copies what a running etcd writes, until its clients change to Balsa.",
            "Begin with a snapshot of etcd (balsa snapshot restore --skip-revisions 0).",
            "Then run this, and once more with --switch when the clients should change.",
            "All revisions keep their numbers, so nobody else may write to Balsa until then."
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
            description = "Members of etcd, preferably all of them.")
    private List<Endpoint> from = List.of();

    @Option(
            names = "--from-cacert",
            paramLabel = "FILE",
            description = "Use TLS for etcd, and trust members that these authorities signed.")
    private @Nullable Path authorities;

    @Option(
            names = "--from-cert",
            paramLabel = "FILE",
            description = "Certificate to show to etcd; needs --from-key.")
    private @Nullable Path certificate;

    @Option(names = "--from-key", paramLabel = "FILE", description = "Its private key.")
    private @Nullable Path key;

    @Option(
            names = "--from-user",
            paramLabel = "NAME[:PASSWORD]",
            description = "A user of etcd with the role root, if etcd asks for users.")
    private @Nullable String user;

    @Option(
            names = "--switch",
            description = {
                "When Balsa has everything, let etcd refuse puts, copy the rest, and end.",
                "Clients cannot write for about a second, and until they use Balsa."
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
