package io.balsa.cli.lease;

import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.AsyncLeases;

import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.stream.Collectors;

/// `balsa lease`.
@Command(
        name = "lease",
        description = {
            "Grants, renews and revokes leases.",
            "When a lease expires or is revoked, its keys ('balsa put --lease') are deleted."
        },
        subcommands = KeepAliveCommand.class)
public final class LeaseCommand {
    @Command(
            name = "grant",
            description = {
                "Grants a lease and prints its id.",
                "It expires after TTL unless 'balsa lease keep-alive' renews it."
            })
    void grant(
            @Parameters(
                            paramLabel = "TTL",
                            converter = Ttl.class,
                            description = {
                                "Time to live, in seconds or with a unit, such as 1500ms or 2m.",
                                "The minimum that is granted is 1.5 election timeouts."
                            })
                    Duration ttl,
            @Mixin ClientCommandOptions options) {
        Arguments.positive("TTL", ttl);
        var client = options.client();
        var lease = client.leases("granting", leases -> leases.grant(ttl));
        var id = LeaseIdConverter.text(lease.id());
        var millis = lease.ttl().toMillis();
        options.print(
                OutputJson.object().put("lease", id).put("ttl_ms", millis),
                "lease %s granted with TTL(%s)%n".formatted(id, Ttl.text(millis)));
    }

    @Command(
            name = "list",
            description = "Lists the ids of all leases, one per line, in order of expiry.")
    void list(@Mixin ClientCommandOptions options) {
        var client = options.client();
        var ids = client.leases("reading", AsyncLeases::list).stream();
        options.output().printList("leases", ids.map(LeaseIdConverter::text).toList());
    }

    @Command(name = "revoke", description = "Revokes a lease and deletes its keys.")
    void revoke(@Mixin LeaseId lease, @Mixin ClientCommandOptions options) {
        var client = options.client();
        client.leases("revoking", leases -> leases.revoke(lease.id).thenApply(_ -> true));
        options.print(
                OutputJson.object().put("lease", lease.text()),
                "lease %s revoked%n".formatted(lease.text()));
    }

    @Command(
            name = "timetolive",
            description = {
                "Shows the granted and the remaining TTL of a lease.",
                "Exits with 1 if the lease does not exist."
            })
    void timeToLive(
            @Mixin LeaseId lease,
            @Option(names = "--keys", description = "Also list the keys attached to the lease.")
                    boolean areKeysWanted,
            @Mixin ClientCommandOptions options) {
        var client = options.client();
        var missing = "lease %s not found: expired or revoked".formatted(lease.text());
        var status =
                client.leases("reading", leases -> leases.status(lease.id, areKeysWanted))
                        .orElseThrow(() -> CommandLineFailure.notFound(missing));
        var ttl = status.ttl().toMillis();
        var remaining = status.remaining().toMillis();
        var json =
                OutputJson.object()
                        .put("lease", lease.text())
                        .put("ttl_ms", ttl)
                        .put("remaining_ms", remaining);
        var text =
                "lease %s granted with TTL(%s), remaining(%s)"
                        .formatted(lease.text(), Ttl.text(ttl), Ttl.text(remaining));
        if (areKeysWanted) {
            var keys = json.putArray("keys");
            status.keys().forEach(key -> PrintableBytes.put(keys.addObject(), "key", key));
            text +=
                    status.keys().stream()
                            .map(PrintableBytes::text)
                            .collect(Collectors.joining(" ", ", attached keys([", "])"));
        }
        options.print(json, text + "\n");
    }

    /// The first argument of a command.
    static final class LeaseId {
        @Parameters(
                index = "0",
                paramLabel = "ID",
                converter = LeaseIdConverter.class,
                description = "The lease id.")
        long id;

        String text() {
            return LeaseIdConverter.text(id);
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
