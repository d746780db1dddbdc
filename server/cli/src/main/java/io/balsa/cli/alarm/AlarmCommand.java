package io.balsa.cli.alarm;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.admin.Alarm;
import io.balsa.client.admin.AsyncMaintenance;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.List;

/// `balsa alarm`.
@Command(name = "alarm", description = "Lists or disarms the alarms that make a cluster read-only.")
public final class AlarmCommand {
    @Command(name = "list", description = "Lists the raised alarms.")
    void list(@Mixin ClientCommandOptions options) {
        var client = options.client();
        print(client.maintenance("reading", AsyncMaintenance::alarms), options);
    }

    @Command(
            name = "disarm",
            description = {
                "Disarms all alarms.",
                "Exits with 1, and lists them, if their cause persists."
            })
    void disarm(@Mixin ClientCommandOptions options) {
        var client = options.client();
        for (var alarm : client.maintenance("reading", AsyncMaintenance::alarms)) {
            client.maintenance("disarming", maintenance -> maintenance.disarm(alarm));
        }
        var remaining = client.maintenance("reading", AsyncMaintenance::alarms);
        print(remaining, options);
        if (!remaining.isEmpty()) {
            throw CommandLineFailure.failed("an alarm stays raised while its cause persists")
                    .hint("'balsa status' shows the cause, and what to do.");
        }
    }

    private static void print(List<Alarm> alarms, ClientCommandOptions options) {
        var json = OutputJson.object();
        var all = json.putArray("alarms");
        var table = new Table("member", "alarm");
        for (var alarm : alarms) {
            all.addObject().put("member", alarm.member()).put("alarm", alarm.type());
            table.row(Long.toString(alarm.member()), alarm.type());
        }
        options.print(json, alarms.isEmpty() ? "no alarm is raised\n" : table.text());
    }
}
