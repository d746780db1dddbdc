package io.balsa.cli.config;

import com.fasterxml.jackson.databind.node.ArrayNode;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputFormat;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.EffectiveSetting;
import io.balsa.server.startup.OptionalLibraries;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa config check`.
@Command(
        name = "check",
        description = {
            "Validates a member's configuration and shows each value with its source.",
            "Takes the options of serve, but starts nothing. Prints errors one per line,",
            "and exits with 2 if there are any. With -o simple, it prints the values as TOML."
        })
public final class CheckCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The TOML configuration file (default: built-in defaults).")
    private @Nullable Path file;

    @Mixin private ConfigOptions options = new ConfigOptions();

    @Mixin private OutputOption output = new OutputOption();

    @Option(
            names = {"-q", "--quiet"},
            description = "Print only errors.")
    private boolean isQuiet;

    @Override
    public Integer call() {
        try {
            var config = ConfigReader.read(file, options.overrides());
            OptionalLibraries.load(config.config());
            if (isQuiet) {
                return ExitCode.OK;
            }
            var settings = config.settings();
            var out = spec.commandLine().getOut();
            out.print(
                    switch (output.format(OutputFormat.TABLE)) {
                        case SIMPLE -> toml(settings);
                        case TABLE -> table(settings);
                        case JSON -> Json.text(json(settings)) + "\n";
                    });
            out.flush();
            return ExitCode.OK;
        } catch (ConfigException | IOException failure) {
            throw CommandLineFailure.usage(String.valueOf(failure.getMessage()));
        }
    }

    private static String table(List<EffectiveSetting> settings) {
        var table = new Table("key", "value", "from");
        for (var setting : settings) {
            var value = setting.value().isEmpty() ? "(none)" : setting.value();
            table.row(setting.key(), value, setting.place());
        }
        return table.text();
    }

    /// An equivalent TOML file. The tables of the peers must come last.
    private static String toml(List<EffectiveSetting> settings) {
        var text = new StringBuilder();
        settings.stream()
                .filter(setting -> !setting.value().isEmpty() && !setting.key().contains("["))
                .forEach(setting -> line(text, setting.key(), setting));
        var table = "";
        for (var setting : settings) {
            var bracket = setting.key().indexOf(']');
            if (bracket < 0) {
                continue;
            }
            var own = setting.key().substring(0, bracket + 1);
            if (!own.equals(table)) {
                table = own;
                text.append("\n[[%s]]\n".formatted(own.substring(0, own.indexOf('['))));
            }
            line(text, setting.key().substring(bracket + 2), setting);
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String key, EffectiveSetting setting) {
        text.append("%s = %s # %s\n".formatted(key, setting.value(), setting.place()));
    }

    private static ArrayNode json(List<EffectiveSetting> settings) {
        var all = Json.array();
        for (var setting : settings) {
            all.addObject()
                    .put("key", setting.key())
                    .put("value", setting.value())
                    .put("from", setting.place());
        }
        return all;
    }
}
