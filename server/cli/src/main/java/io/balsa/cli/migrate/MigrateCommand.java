package io.balsa.cli.migrate;

import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.member.ConnectionSource;
import io.balsa.cli.member.ConnectionSource.ConnectionSetting;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa migrate`.
@Command(
        name = "migrate",
        description = {
            "Moves a running etcd's data to an empty Balsa cluster, with a short pause.",
            "It copies a snapshot with the users, and then every later write, until Ctrl-C.",
            "Run it with --switch, at once or later, to cut over.",
            "Revision numbers are preserved, so nothing else may write to Balsa until then.",
            "ETCDCTL_ variables apply to etcd. Without --user, etcd's user logs in to Balsa too."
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

    @Option(
            names = "--temp-dir",
            paramLabel = "DIR",
            description = "Directory for the snapshot (default: ${DEFAULT-VALUE}).")
    private Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--timeout",
            defaultValue = "60s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "How long either cluster may be unavailable (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--max-pause",
            defaultValue = "2s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "Switch once the rest can be copied in this time (default: 2s).")
    private Duration pause = Duration.ZERO;

    @Mixin private OutputOption output = new OutputOption();

    @Option(
            names = "--switch",
            description = {
                "Once Balsa has caught up, make etcd reject requests, and copy the rest.",
                "Then keep the leases alive that clients renew in etcd, until etcd is stopped."
            })
    private boolean isSwitch;

    @Override
    public Integer call() throws InterruptedException {
        // etcdctl's variables are those of the old cluster.
        var environment = new HashMap<>(System.getenv());
        var variables = ConnectionSource.ofVariables(ConnectionOptions.ETCDCTL, environment);
        environment.keySet().removeIf(name -> name.startsWith(ConnectionOptions.ETCDCTL));
        var flags = ConnectionSource.ofFlags("--from-", this::flag);
        var source =
                new ConnectionSettings(List.of(flags, variables))
                        .at("--from", String.join(",", from));
        var target = connection.settings(environment);
        if (!Collections.disjoint(source.endpoints(), target.endpoints())) {
            throw CommandLineFailure.usage("--from and --endpoints name the same member")
                    .hint("Pass the members of etcd as --from, and those of Balsa as --endpoints.");
        }
        var login = target.login() != null ? target.login() : source.login();
        try (var etcd = new EtcdConnection("etcd", source, source.login(), timeout);
                var balsa = new EtcdConnection("Balsa", target, login, timeout)) {
            new Migration(
                            etcd,
                            balsa,
                            Arguments.positive("--max-pause", pause),
                            line ->
                                    output.printLine(
                                            OutputJson.object().put("message", line), line))
                    .run(temporary, isSwitch);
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
