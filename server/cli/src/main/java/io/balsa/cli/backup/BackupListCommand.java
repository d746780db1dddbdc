package io.balsa.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.server.service.backup.archive.BackupReader;
import io.balsa.server.service.backup.archive.BackupReader.Span;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/// `balsa backup list`.
@Command(name = "list", description = "Shows the times and revisions that can be restored.")
final class BackupListCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();
    @Mixin private BackupSource source = new BackupSource();
    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() {
        var branches =
                source.use("list", spec.commandLine().getErr(), (archive, _) -> archive.branches());
        var json = Json.object();
        var spans = json.putArray("spans");
        var notices = json.putArray("notices");
        var table = new Table("timeline", "from", "to", "revisions");
        var notes = new StringBuilder();
        for (var branch : branches) {
            var timeline = branch.name().isEmpty() ? "." : branch.name();
            var found = new BackupReader(branch).spans();
            if (found.isEmpty()) {
                notes.append("%s has no complete checkpoint.\n".formatted(timeline));
            }
            for (var span : found) {
                spans.add(json(timeline, span));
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
            for (var notice : branch.notices()) {
                notices.addObject()
                        .put("timeline", timeline)
                        .put("description", notice.description());
                notes.append("In %s, %s.\n".formatted(timeline, notice.description()));
            }
        }
        output.print(json, table.text() + notes);
        return ExitCode.OK;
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
