package io.balsa.cli.serve;

import io.balsa.server.config.Overrides;

import org.slf4j.LoggerFactory;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa etcd`.
@Command(
        name = "etcd",
        description = {
            "Runs one member with etcd's configuration.",
            "Reads etcd's flags, environment variables (ETCD_…) or configuration file",
            "(--config-file). Unsupported flags are rejected."
        })
public final class EtcdCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Unmatched private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() {
        ProcessShutdown.onOutOfMemory();
        var flags = EtcdFlags.of(arguments, System.getenv());
        var settings = EtcdSettings.of(flags);
        var overrides = Overrides.none().variables(System.getenv());
        settings.values().forEach(overrides::set);
        var member = new ForegroundMember(null, overrides, spec.commandLine().getErr());
        return member.run(() -> {
            var log = LoggerFactory.getLogger(EtcdCommand.class);
            flags.warnings().forEach(log::warn);
            settings.notes().forEach(log::info);
            // Tools that launch etcd wait for this exact line.
            log.info("ready to serve client requests");
        });
    }
}
