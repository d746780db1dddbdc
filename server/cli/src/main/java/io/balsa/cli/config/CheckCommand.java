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
import io.balsa.server.config.Values.Effective;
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
import java.util.stream.Collectors;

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
            OptionalLibraries.load(config);
            if (isQuiet) {
                return ExitCode.OK;
            }
            var settings = config.effective();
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

    private static String table(List<Effective> settings) {
        var table = new Table("key", "value", "from");
        for (var setting : settings) {
            var value = setting.value().isEmpty() ? "(none)" : setting.value();
            table.row(setting.setting().key(), value, setting.place());
        }
        return table.text();
    }

    /// An equivalent TOML file.
    private static String toml(List<Effective> settings) {
        return settings.stream()
                .filter(each -> !each.value().isEmpty())
                .map(each -> "%s = %s # %s\n".formatted(each.setting(), each.value(), each.place()))
                .collect(Collectors.joining());
    }

    private static ArrayNode json(List<Effective> settings) {
        var all = Json.array();
        for (var setting : settings) {
            all.addObject()
                    .put("key", setting.setting().key())
                    .put("value", setting.value())
                    .put("from", setting.place());
        }
        return all;
    }
}
