package io.balsa.cli.serve;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.OutputOption.OutputFormat;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.main.config.Overrides;

import org.slf4j.LoggerFactory;

import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/// `balsa etcd`.
@Command(
        name = "etcd",
        description = {
            "Runs one member with etcd's configuration.",
            "Reads etcd's flags, environment variables (ETCD_…) or configuration file",
            "(--config-file). The log says at startup what differs from etcd."
        },
        preprocessor = EtcdCommand.Unparsed.class)
public final class EtcdCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private OutputOption output = new OutputOption();

    private final List<String> arguments = new ArrayList<>();

    /// Hands the arguments over as they are, except `-o`. picocli would read `-heartbeat-interval`
    /// as `-h`.
    static final class Unparsed implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface has the Stack.
        public boolean preprocess(
                Stack<String> rest, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
            var arguments = ((EtcdCommand) command.userObject()).arguments;
            arguments.addAll(rest.reversed());
            rest.clear();
            var own = OutputFormat.optionIn(arguments);
            rest.addAll(own.reversed());
            own.clear();
            return false;
        }
    }

    @Override
    public Integer call() {
        var flags = EtcdFlags.of(arguments, System.getenv());
        var out = spec.commandLine().getOut();
        if (flags.isOn("help")) {
            spec.commandLine().usage(out);
            printFlags(out);
        } else if (flags.isOn("version")) {
            printVersion(out, String.join(" ", spec.version()));
        } else {
            return serve(flags);
        }
        out.flush();
        return ExitCode.OK;
    }

    private int serve(EtcdFlags flags) {
        ProcessShutdown.onOutOfMemory();
        var settings = EtcdSettings.of(flags);
        var variables = System.getenv();
        Supplier<Overrides> overrides =
                () ->
                        ServeCommand.withLogFormat(
                                EtcdSettings.of(EtcdFlags.of(arguments, variables))
                                        .overrides(variables),
                                output);
        var member =
                new ForegroundMember(null, overrides, spec.commandLine().getErr(), true, false);
        return member.run(config -> {
            var log = LoggerFactory.getLogger(EtcdCommand.class);
            flags.warnings().forEach(log::warn);
            settings.notes().forEach(log::info);
            settings.directory().prepare(config);
        });
    }

    /// Every flag with its type, and what it does here.
    private static void printFlags(PrintWriter out) {
        out.printf("%nFlags (each is also a variable, such as ETCD_DATA_DIR for --data-dir):%n");
        EtcdFlagTable.ALL.stream()
                .sorted(Comparator.comparing(EtcdFlag::name))
                .forEach(flag ->
                        out.printf(
                                "  --%s %s%n      %s%n",
                                flag.name(), flag.type(), flag.description()));
    }

    /// etcd's four lines. Installers parse the first one to choose flags and to detect upgrades.
    ///
    /// @param product Balsa's own name and version
    private static void printVersion(PrintWriter out, String product) {
        var system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        var architecture = System.getProperty("os.arch");
        out.printf("etcd Version: %s%n", EtcdMaintenance.VERSION);
        out.printf("Git SHA: none, this is %s%n", product);
        out.printf("Go Version: none, this is Java %s%n", Runtime.version().feature());
        out.printf(
                "Go OS/Arch: %s/%s%n",
                system.replace("mac os x", "darwin"),
                architecture.replace("x86_64", "amd64").replace("aarch64", "arm64"));
    }
}
