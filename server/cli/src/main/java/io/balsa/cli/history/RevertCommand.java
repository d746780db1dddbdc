package io.balsa.cli.history;

import io.balsa.cli.history.BatchWriter.Write;
import io.balsa.cli.keys.KeyValueFormatter.PrintableBytes;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.restore.KeyFileOption;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.cli.terminal.Table;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.server.features.BackupLocation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/// `balsa revert PREFIX --to …`.
@Command(
        name = "revert",
        description = {
            "Puts the keys with a prefix back as they were at a time or a revision.",
            "It shows what would change, asks for confirmation, and writes new revisions.",
            "A key that changes meanwhile is not written, and the command exits with 1.",
            "It skips keys whose lease has ended, or that have got another lease since."
        })
public final class RevertCommand implements Runnable {
    /// The changes to show before the confirmation.
    private static final int PREVIEW_MAX = 50;

    private static final int VALUE_CHARACTERS_MAX = 60;

    @Parameters(paramLabel = "PREFIX", description = "The prefix; '' for all keys.")
    private String prefix = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "AGE|TIME|REVISION",
            converter = PointInTime.Converter.class,
            description = "The state to return to: " + PointInTime.FORMS + ".")
    private PointInTime point = new PointInTime.Revision(0);

    @Option(
            names = "--backup",
            defaultValue = "${env:BALSA_BACKUP_URL}",
            paramLabel = "URL",
            description = "The backup to read if the history is gone (default: BALSA_BACKUP_URL).")
    private @Nullable String backupUrl;

    @Mixin private KeyFileOption keyFile = new KeyFileOption();

    @Option(names = "--dry-run", description = "Show all changes, and write none.")
    private boolean isDryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Write without confirmation.")
    private boolean isConfirmed;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public void run() {
        var bytes = Bytes.of(prefix);
        var client = options.client();
        var past =
                PastKeys.inHistory(client, bytes, point).orElseGet(() -> inBackup(client, bytes));
        var present = new PagedRange(client, KeyRange.startingWith(bytes), 0);
        var leases = new HashMap<Long, Boolean>();
        var plan =
                RevertPlan.of(
                        past.keyValues(),
                        present,
                        id -> leases.computeIfAbsent(id, _ -> isLive(client, id)));
        var json =
                json(plan)
                        .put("from_revision", present.revision())
                        .put("to_revision", past.revision());
        options.output().printText(preview(plan, past.revision()));
        if (isDryRun || plan.writes().isEmpty()) {
            options.print(json.put("written", 0), "");
            return;
        }
        confirm();
        report(plan.execute(client), present.revision(), json);
    }

    private PastKeys inBackup(CommandLineClient client, Bytes bytes) {
        if (backupUrl == null || backupUrl.isEmpty()) {
            throw PastKeys.notInHistory(point).note("To revert from a backup, pass --backup URL.");
        }
        var backup = new BackupLocation(backupUrl, keyFile.path());
        long cluster = client.maintenance("reading", AsyncMaintenance::clusterId);
        return PastKeys.inBackup(backup, cluster, bytes, point, options.output().err());
    }

    private static boolean isLive(CommandLineClient client, long lease) {
        return client.leases("reading", leases -> leases.status(lease, false)).isPresent();
    }

    private static String action(Write write) {
        return write.value() == null ? "delete" : write.expected() == 0 ? "create" : "update";
    }

    private static ObjectNode json(RevertPlan plan) {
        var json = OutputJson.object();
        var changes = json.putArray("changes");
        for (var write : plan.writes()) {
            PrintableBytes.put(
                    changes.addObject().put("action", action(write)), "key", write.key());
        }
        var skipped = json.putArray("skipped");
        plan.skipped().forEach(key -> PrintableBytes.put(skipped.addObject(), "key", key));
        return json;
    }

    private String preview(RevertPlan plan, long revision) {
        var rows = isDryRun ? Integer.MAX_VALUE : PREVIEW_MAX;
        var table = new Table("action", "key", "value");
        plan.writes().stream()
                .limit(rows)
                .forEach(write ->
                        table.row(
                                action(write),
                                PrintableBytes.text(write.key()),
                                abbreviate(write.value())));
        plan.skipped().stream()
                .limit(rows)
                .forEach(key -> table.row("skip (lease)", PrintableBytes.text(key), ""));
        if (plan.writes().isEmpty() && plan.skipped().isEmpty()) {
            return "nothing to revert: the keys are as at revision %d\n".formatted(revision);
        }
        var counts =
                plan.writes().stream()
                        .collect(
                                Collectors.groupingBy(
                                        RevertCommand::action, Collectors.counting()));
        var isCut = Math.max(plan.writes().size(), plan.skipped().size()) > rows;
        return table.text()
                + (isCut ? "… --dry-run shows all\n" : "")
                + "back to revision %d: %d to create, %d to update, %d to delete, %d to skip\n"
                        .formatted(
                                revision,
                                counts.getOrDefault("create", 0L),
                                counts.getOrDefault("update", 0L),
                                counts.getOrDefault("delete", 0L),
                                plan.skipped().size());
    }

    private static String abbreviate(@Nullable Bytes value) {
        var text = value == null ? "" : PrintableBytes.text(value);
        return text.codePointCount(0, text.length()) <= VALUE_CHARACTERS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, VALUE_CHARACTERS_MAX)) + "…";
    }

    private void confirm() {
        if (isConfirmed) {
            return;
        }
        var console =
                Terminal.isInteractive() && !options.output().isJson() ? System.console() : null;
        if (console == null) {
            throw CommandLineFailure.usage("nothing was changed, because nobody can confirm it")
                    .hint("Add --yes to write the changes, or --dry-run to see them.");
        }
        var response = console.readLine("Write these changes? [y/N] ");
        if (response == null || !response.strip().matches("(?i)y(es)?")) {
            throw CommandLineFailure.failed("nothing was changed");
        }
    }

    /// @param before the revision that the plan started from
    private void report(RevertPlan.Outcome outcome, long before, ObjectNode json) {
        var conflicts = json.put("written", outcome.written()).putArray("conflicts");
        var text = new StringBuilder();
        for (var key : outcome.conflicts()) {
            PrintableBytes.put(conflicts.addObject(), "key", key);
            text.append("changed meanwhile: ").append(PrintableBytes.text(key)).append('\n');
        }
        text.append(
                "keys reverted: %d. To undo it, revert to %d\n"
                        .formatted(outcome.written(), before));
        options.print(json, text.toString());
        if (!outcome.conflicts().isEmpty()) {
            throw CommandLineFailure.failed(
                            "keys that changed meanwhile, and were not reverted: "
                                    + outcome.conflicts().size())
                    .hint("Run the command again to see their changes.");
        }
    }

    /// The writes that turn the present keys of a range into their past.
    ///
    /// A key with a lease belongs to a client, as a lock or a registration. So the plan restores
    /// none whose lease has ended, and touches none that a client has taken since.
    ///
    /// @param skipped the keys that differ, but are left alone because of their lease
    record RevertPlan(List<Write> writes, List<Bytes> skipped) {
        /// Compares two states, each in key order.
        static RevertPlan of(
                Iterator<KeyValue> past, Iterator<KeyValue> present, LongPredicate isLive) {
            var plan = new RevertPlan(new ArrayList<>(), new ArrayList<>());
            var then = next(past);
            var now = next(present);
            while (then != null || now != null) {
                var order = then == null ? 1 : now == null ? -1 : then.key().compareTo(now.key());
                plan.add(order <= 0 ? then : null, order >= 0 ? now : null, isLive);
                then = order <= 0 ? next(past) : then;
                now = order >= 0 ? next(present) : now;
            }
            return plan;
        }

        private static @Nullable KeyValue next(Iterator<KeyValue> keyValues) {
            return keyValues.hasNext() ? keyValues.next() : null;
        }

        private void add(@Nullable KeyValue then, @Nullable KeyValue now, LongPredicate isLive) {
            var key = Objects.requireNonNull(then == null ? now : then).key();
            var value = then == null ? null : then.value();
            var lease = then == null ? 0 : then.lease();
            if (now != null && now.value().equals(value) && now.lease() == lease) {
                return;
            }
            var isTaken = now != null && now.lease() != 0 && now.lease() != lease;
            if (isTaken || (lease != 0 && !isLive.test(lease))) {
                skipped.add(key);
            } else {
                writes.add(new Write(key, value, lease, now == null ? 0 : now.modRevision()));
            }
        }

        /// Writes the plan, except the keys that have changed since it was made.
        Outcome execute(CommandLineClient client) {
            var conflicts = new ArrayList<Bytes>();
            var writer = new BatchWriter(client, write -> conflicts.add(write.key()));
            writes.forEach(writer::add);
            writer.flush();
            return new Outcome(writer.written(), conflicts);
        }

        /// @param conflicts the keys that had changed, and were not written
        record Outcome(long written, List<Bytes> conflicts) {}
    }
}
