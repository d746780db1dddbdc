package io.balsa.cli.config;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.config.Values.Effective;
import io.balsa.server.main.startup.OptionalLibraries;
import io.balsa.server.main.startup.StartupWarnings;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ArrayNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// `balsa config`.
@Command(
        name = "config",
        description = "Validates a member's configuration, or prints an example.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ConfigCommand.CheckCommand.class, ConfigCommand.ExampleCommand.class})
public final class ConfigCommand {

    /// `balsa config check`.
    @Command(
            name = "check",
            description = {
                "Validates a member's configuration and shows each value with its source.",
                "Takes the options of serve, but starts nothing. Prints errors one per line,",
                "and exits with 2 if there are any."
            })
    public static final class CheckCommand implements Runnable {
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
                description = "Print only errors and warnings.")
        private boolean isQuiet;

        @Option(names = "--toml", description = "Print the values as TOML.")
        private boolean isToml;

        @Override
        public void run() {
            try {
                var config = ConfigReader.read(file, options.overrides());
                OptionalLibraries.load(config);
                var err = output.err();
                StartupWarnings.ofSecurity(config).forEach(each -> err.println("warning: " + each));
                err.flush();
                if (isQuiet) {
                    return;
                }
                var settings = config.effective();
                output.print(json(settings), isToml ? toml(config) : table(settings));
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

        /// An equivalent TOML file. Defaults are comments, because setting one may change others.
        private static String toml(ServerConfig config) {
            var toml = new StringBuilder();
            for (var each : config.effective()) {
                if (!each.value().isEmpty()) {
                    toml.append(config.values().has(each.setting()) ? "" : "# ");
                    toml.append(
                            "%s = %s # %s\n".formatted(each.setting(), each.value(), each.place()));
                }
            }
            return toml.toString();
        }

        private static ArrayNode json(List<Effective> settings) {
            var all = OutputJson.array();
            for (var setting : settings) {
                all.addObject()
                        .put("key", setting.setting().key())
                        .put("value", setting.value())
                        .put("from", setting.place());
            }
            return all;
        }
    }

    /// `balsa config example`.
    @Command(
            name = "example",
            description = {
                "Prints a working configuration file that documents every key.",
                "balsa config example > config.toml; balsa serve --config config.toml"
            })
    public static final class ExampleCommand implements Runnable {
        private static final String HEAD =
                """
                # The configuration of a Balsa member. As it is, it starts a cluster of one:
                #
                #     balsa serve --config config.toml
                #
                # A key behind a # shows its default, if it has a fixed one. Variables such as
                # BALSA_RAFT_PRIORITY override this file, and options override both.
                """;

        /// Up to 98 characters, which end with a word.
        private static final Pattern LINE = Pattern.compile("(.{1,98})(?: |$)");

        @Mixin private OutputOption output = new OutputOption();

        @Override
        public void run() {
            var toml = new StringBuilder(HEAD);
            var section = "";
            for (var setting : Settings.documented()) {
                var path = setting.key().split("\\.", 2);
                if (!path[0].equals(section)) {
                    section = path[0];
                    toml.append("\n[%s]\n".formatted(section));
                }
                toml.append(LINE.matcher(setting.plainText()).replaceAll("# $1\n"));
                toml.append(
                                setting.equals(Settings.BOOTSTRAP)
                                        ? "bootstrap = true"
                                        : "# %s = %s"
                                                .formatted(path[1], setting.defaultText())
                                                .strip())
                        .append('\n');
            }
            output.print(OutputJson.object().put("toml", toml.toString()), toml.toString());
        }
    }
}
