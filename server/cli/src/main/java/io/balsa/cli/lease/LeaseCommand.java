package io.balsa.cli.lease;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.cli.terminal.Table;
import io.balsa.client.AsyncLeases;
import io.balsa.client.LeaseStatus;

import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// `balsa lease`.
@Command(
        name = "lease",
        description = {
            "Grants, renews and revokes leases.",
            "When a lease expires or is revoked, its keys ('balsa put --lease') are deleted."
        },
        subcommands = {
            LeaseCommand.LeaseGrantCommand.class,
            KeepAliveCommand.class,
            LeaseCommand.LeaseRevokeCommand.class,
            LeaseCommand.TimeToLiveCommand.class,
            LeaseCommand.LeaseListCommand.class
        })
public final class LeaseCommand {

    /// `balsa lease grant TTL`.
    @Command(
            name = "grant",
            description = {
                "Grants a lease and prints its id.",
                "It expires after TTL unless 'balsa lease keep-alive' renews it."
            })
    static final class LeaseGrantCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                paramLabel = "TTL",
                converter = Ttl.class,
                description = {
                    "Time to live, in seconds or with a unit, such as 1500ms or 2m.",
                    "The minimum that is granted is 1.5 election timeouts."
                })
        private Duration ttl = Duration.ZERO;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            if (!ttl.isPositive()) {
                throw CommandLineFailure.usage("TTL must be at least 1ms");
            }
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var granted = client.leases("granting", leases -> leases.grant(ttl));
                command.getOut().print(text(granted.id(), granted.ttl().toMillis()));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }

        private String text(long lease, long ttlMillis) {
            var id = LeaseIdConverter.text(lease);
            return switch (options.output(OutputFormat.SIMPLE)) {
                case SIMPLE -> "lease %s granted with TTL(%s)%n".formatted(id, Ttl.text(ttlMillis));
                case TABLE -> {
                    var table = new Table("lease", "ttl");
                    table.row(id, Ttl.text(ttlMillis));
                    yield table.text();
                }
                case JSON ->
                        Json.text(Json.object().put("lease", id).put("ttl_ms", ttlMillis)) + "\n";
            };
        }
    }

    /// `balsa lease list`.
    @Command(
            name = "list",
            description = "Lists the ids of all leases, one per line, in order of expiry.")
    static final class LeaseListCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var ids = client.leases("reading", AsyncLeases::list);
                command.getOut().print(text(ids.stream().map(LeaseIdConverter::text).toList()));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }

        private String text(List<String> ids) {
            return switch (options.output(OutputFormat.SIMPLE)) {
                case SIMPLE -> ids.stream().map(id -> id + "\n").collect(Collectors.joining());
                case TABLE -> {
                    var table = new Table("lease");
                    ids.forEach(table::row);
                    yield table.text();
                }
                case JSON -> {
                    var json = Json.object();
                    ids.forEach(json.putArray("leases")::add);
                    yield Json.text(json) + "\n";
                }
            };
        }
    }

    /// `balsa lease revoke ID`.
    @Command(name = "revoke", description = "Revokes a lease and deletes its keys.")
    static final class LeaseRevokeCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                paramLabel = "ID",
                converter = LeaseIdConverter.class,
                description = "The lease id.")
        private long lease;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                client.leases("revoking", leases -> leases.revoke(lease).thenApply(_ -> true));
                command.getOut().print(text());
                command.getOut().flush();
                return ExitCode.OK;
            }
        }

        private String text() {
            var id = LeaseIdConverter.text(lease);
            return switch (options.output(OutputFormat.SIMPLE)) {
                case SIMPLE, TABLE -> "lease %s revoked%n".formatted(id);
                case JSON -> Json.text(Json.object().put("lease", id)) + "\n";
            };
        }
    }

    /// `balsa lease timetolive ID`.
    @Command(
            name = "timetolive",
            description = {
                "Shows the granted and the remaining TTL of a lease.",
                "Exits with 1 if the lease does not exist."
            })
    static final class TimeToLiveCommand implements Callable<Integer> {
        @Spec private CommandSpec spec = CommandSpec.create();

        @Parameters(
                paramLabel = "ID",
                converter = LeaseIdConverter.class,
                description = "The lease id.")
        private long id;

        @Option(names = "--keys", description = "Also list the keys attached to the lease.")
        private boolean areKeysWanted;

        @Mixin private ClientCommandOptions options = new ClientCommandOptions();

        @Override
        public Integer call() {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                var lease =
                        client.leases("reading", leases -> leases.status(id, areKeysWanted))
                                .orElseThrow(() ->
                                        CommandLineFailure.notFound(
                                                "lease %s not found: expired or revoked"
                                                        .formatted(LeaseIdConverter.text(id))));
                command.getOut().print(text(lease));
                command.getOut().flush();
                return ExitCode.OK;
            }
        }

        private String text(LeaseStatus lease) {
            var name = LeaseIdConverter.text(id);
            var ttl = Ttl.text(lease.ttl().toMillis());
            var remaining = Ttl.text(lease.remaining().toMillis());
            var keys =
                    lease.keys().stream()
                            .map(PrintableBytes::text)
                            .collect(Collectors.joining(" "));
            return switch (options.output(OutputFormat.SIMPLE)) {
                case SIMPLE ->
                        "lease %s granted with TTL(%s), remaining(%s)%s%n"
                                .formatted(
                                        name,
                                        ttl,
                                        remaining,
                                        areKeysWanted
                                                ? ", attached keys([%s])".formatted(keys)
                                                : "");
                case TABLE -> {
                    var table = new Table("lease", "ttl", "remaining", "keys");
                    table.row(name, ttl, remaining, areKeysWanted ? keys : "-");
                    yield table.text();
                }
                case JSON -> json(name, lease);
            };
        }

        private String json(String name, LeaseStatus lease) {
            var json = Json.object().put("lease", name);
            json.put("ttl_ms", lease.ttl().toMillis())
                    .put("remaining_ms", lease.remaining().toMillis());
            if (areKeysWanted) {
                var keys = json.putArray("keys");
                lease.keys().forEach(key -> PrintableBytes.put(keys.addObject(), "key", key));
            }
            return Json.text(json) + "\n";
        }
    }

    /// Parses a TTL, in seconds or with a unit, and formats it in seconds.
    static final class Ttl implements ITypeConverter<Duration> {
        private final DurationConverter durations = new DurationConverter();

        @Override
        public Duration convert(String text) {
            return durations.convert(text.matches("\\d+") ? text + "s" : text);
        }

        /// Such as `60s` or `1.5s`.
        static String text(long millis) {
            return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
        }
    }
}
