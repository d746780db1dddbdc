package io.balsa.cli;

import io.balsa.cli.alarm.AlarmCommand;
import io.balsa.cli.auth.AuthCommand;
import io.balsa.cli.auth.RoleCommand;
import io.balsa.cli.auth.UserCommand;
import io.balsa.cli.backup.BackupCommand;
import io.balsa.cli.bench.BenchCommand;
import io.balsa.cli.cluster.ClusterCommand;
import io.balsa.cli.cluster.MemberCommand;
import io.balsa.cli.cluster.StatusCommand;
import io.balsa.cli.completion.CompletionCommand;
import io.balsa.cli.config.ConfigCommand;
import io.balsa.cli.context.ContextCommand;
import io.balsa.cli.data.DataCommand;
import io.balsa.cli.debug.DebugCommand;
import io.balsa.cli.demo.DemoCommand;
import io.balsa.cli.help.HelpCommand;
import io.balsa.cli.help.VersionCommand;
import io.balsa.cli.history.ExportCommand;
import io.balsa.cli.history.HistoryCommand;
import io.balsa.cli.history.ImportCommand;
import io.balsa.cli.history.RevertCommand;
import io.balsa.cli.keys.CompactCommand;
import io.balsa.cli.keys.DelCommand;
import io.balsa.cli.keys.GetCommand;
import io.balsa.cli.keys.PutCommand;
import io.balsa.cli.keys.TxnCommand;
import io.balsa.cli.keys.WatchKeysCommand;
import io.balsa.cli.lease.LeaseCommand;
import io.balsa.cli.lock.ElectCommand;
import io.balsa.cli.lock.LockCommand;
import io.balsa.cli.migrate.MigrateCommand;
import io.balsa.cli.restore.RestoreCommand;
import io.balsa.cli.serve.EtcdCommand;
import io.balsa.cli.serve.ServeCommand;
import io.balsa.cli.snapshot.SnapshotCommand;
import io.balsa.cli.tls.TlsCommand;

import picocli.CommandLine.Help;

import java.util.List;

/// The subcommands of `balsa`, in the groups and the order of `--help`.
final class Commands {
    private static final String KEYS = "Keys";
    private static final String COORDINATION = "Leases, locks and elections";
    private static final String SERVER = "Running a member";
    private static final String CLUSTER = "Operating a cluster";
    private static final String BACKUP = "Backup and migration";
    private static final String SECURITY = "Security";
    private static final String OTHER = "Other commands";

    static final List<Subcommand> ALL =
            List.of(
                    add(KEYS, "put", PutCommand.class),
                    add(KEYS, "get", GetCommand.class),
                    add(KEYS, "del", DelCommand.class),
                    add(KEYS, "txn", TxnCommand.class),
                    add(KEYS, "watch", WatchKeysCommand.class),
                    add(KEYS, "history", HistoryCommand.class),
                    add(KEYS, "revert", RevertCommand.class),
                    add(KEYS, "export", ExportCommand.class),
                    add(KEYS, "import", ImportCommand.class),
                    add(KEYS, "compact", CompactCommand.class),
                    add(COORDINATION, "lease", LeaseCommand.class),
                    add(COORDINATION, "lock", LockCommand.class),
                    add(COORDINATION, "elect", ElectCommand.class),
                    add(SERVER, "demo", DemoCommand.class),
                    add(SERVER, "serve", ServeCommand.class),
                    add(SERVER, "etcd", EtcdCommand.class),
                    add(SERVER, "config", ConfigCommand.class),
                    add(SERVER, "data", DataCommand.class),
                    add(CLUSTER, "status", StatusCommand.class),
                    add(CLUSTER, "member", MemberCommand.class),
                    add(CLUSTER, "cluster", ClusterCommand.class),
                    add(CLUSTER, "alarm", AlarmCommand.class),
                    add(CLUSTER, "debug", DebugCommand.class),
                    add(BACKUP, "backup", BackupCommand.class),
                    add(BACKUP, "restore", RestoreCommand.class),
                    add(BACKUP, "snapshot", SnapshotCommand.class),
                    add(BACKUP, "migrate", MigrateCommand.class),
                    add(SECURITY, "tls", TlsCommand.class),
                    add(SECURITY, "auth", AuthCommand.class),
                    add(SECURITY, "user", UserCommand.class),
                    add(SECURITY, "role", RoleCommand.class),
                    add(OTHER, "context", ContextCommand.class),
                    add(OTHER, "bench", BenchCommand.class),
                    add(OTHER, "completion", CompletionCommand.class),
                    add(OTHER, "version", VersionCommand.class),
                    add(OTHER, "help", HelpCommand.class));

    /// @param type the class with picocli's annotations
    record Subcommand(String group, String name, Class<?> type) {
        /// Whether it inspects the other commands.
        boolean needsAll() {
            return type == CompletionCommand.class || type == HelpCommand.class;
        }
    }

    private Commands() {}

    private static Subcommand add(String group, String name, Class<?> type) {
        return new Subcommand(group, name, type);
    }

    /// The list of commands in `balsa --help`: each with the first line of its description.
    static String list(Help help) {
        var text = new StringBuilder();
        var group = "";
        for (var command : ALL) {
            var built = help.commandSpec().subcommands().get(command.name);
            if (built == null) {
                continue;
            }
            if (!command.group.equals(group)) {
                group = command.group;
                text.append("%n%s:%n".formatted(group));
            }
            var summary = built.getCommandSpec().usageMessage().description()[0];
            text.append("  %-10s  %s%n".formatted(command.name, summary));
        }
        return text.toString();
    }
}
