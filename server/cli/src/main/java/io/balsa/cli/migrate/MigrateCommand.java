package io.balsa.cli.migrate;

import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.member.ConnectionSetting;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.member.ConnectionSource;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.HashMap;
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
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--from",
            required = true,
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Client addresses of the etcd members, preferably all.")
    private List<String> from = List.of();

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
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "File whose first line is that user's password.")
    private @Nullable Path passwordFile;

    @Mixin private OutputOption output = new OutputOption();

    @Option(
            names = "--switch",
            description = {
                "Once Balsa has caught up, make etcd reject puts, copy the rest, and exit.",
                "Writes are unavailable for about a second, plus the time clients take to switch."
            })
    private boolean isSwitch;

    @Override
    public Integer call() throws InterruptedException {
        // etcdctl's variables are those of the old cluster.
        var environment = new HashMap<>(System.getenv());
        var variables = ConnectionSource.ofVariables(ConnectionOptions.ETCDCTL, environment);
        environment.keySet().removeIf(name -> name.startsWith(ConnectionOptions.ETCDCTL));
        var source =
                new ConnectionSettings(
                        List.of(ConnectionSource.ofFlags("--from-", this::flag), variables));
        try (var etcd = new EtcdConnection("etcd", source.at("--from", String.join(",", from)));
                var balsa = new EtcdConnection("Balsa", connection.settings(environment))) {
            var migration =
                    new Migration(
                            etcd,
                            balsa,
                            line -> output.printLine(Json.object().put("message", line), line));
            migration.check();
            migration.run(isSwitch);
        }
        return ExitCode.OK;
    }

    private @Nullable Object flag(ConnectionSetting setting) {
        return switch (setting) {
            case CACERT -> authorities;
            case CERT -> certificate;
            case KEY -> key;
            case USER -> user;
            case PASSWORD_FILE -> passwordFile;
            case ENDPOINTS, TLS_DIR, PASSWORD, ADMIN_TOKEN_FILE -> null;
        };
    }
}
