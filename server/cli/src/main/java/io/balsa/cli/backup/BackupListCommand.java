package io.balsa.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.server.service.backup.archive.BackupReader;
import io.balsa.server.service.backup.archive.BackupReader.Span;
import io.balsa.server.service.backup.archive.ObjectStore;
import io.balsa.server.service.backup.archive.Timeline;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/// `balsa backup list`.
@Command(name = "list", description = "Shows the times and revisions that can be restored.")
final class BackupListCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private BackupSource source = new BackupSource();
    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        var timelines = source.use("list", spec.commandLine().getErr(), (store, _) -> list(store));
        var json = Json.array();
        var table = new Table("timeline", "from", "to", "revisions");
        var notes = new StringBuilder();
        timelines.forEach((timeline, spans) -> {
            if (spans.isEmpty()) {
                notes.append("%s has no complete checkpoint.\n".formatted(timeline));
            }
            for (var span : spans) {
                json.add(json(timeline, span));
                table.row(
                        timeline,
                        span.first().time().toString(),
                        span.last().time().toString(),
                        span.first().revision() + " to " + span.last().revision());
                if (span.interruption() != null) {
                    notes.append(
                            "After %s: %s.\n".formatted(span.last().time(), span.interruption()));
                }
            }
        });
        output.print(Json.object().set("spans", json), table.text() + notes);
        return ExitCode.OK;
    }

    private static SortedMap<String, List<Span>> list(ObjectStore store) throws IOException {
        var timelines = new TreeMap<String, List<Span>>();
        for (var timeline : Timeline.findAll(store)) {
            var name = timeline.name().isEmpty() ? "." : timeline.name();
            timelines.put(name, new BackupReader(timeline).spans());
        }
        return timelines;
    }

    private static ObjectNode json(String timeline, Span span) {
        return Json.object()
                .put("timeline", timeline)
                .put("first_time", span.first().time().toString())
                .put("last_time", span.last().time().toString())
                .put("first_revision", span.first().revision())
                .put("last_revision", span.last().revision())
                .put("interruption", span.interruption());
    }
}
