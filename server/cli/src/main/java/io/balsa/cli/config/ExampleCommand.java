package io.balsa.cli.config;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.server.config.Settings;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/// `balsa config example`.
@Command(
        name = "example",
        description = {
            "Prints a working configuration file that documents every key.",
            "balsa config example > config.toml; balsa serve --config config.toml"
        })
public final class ExampleCommand implements Callable<Integer> {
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
    public Integer call() {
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
                                    : "# %s = %s".formatted(path[1], setting.defaultText()).strip())
                    .append('\n');
        }
        output.print(Json.object().put("toml", toml.toString()), toml.toString());
        return ExitCode.OK;
    }
}
