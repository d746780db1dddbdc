package io.balsa.cli.config;

import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.Settings;
import io.balsa.server.setting.Setting;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.LinkedHashMap;
import java.util.Map;

/// The configuration options on the command line: some keys have options of their own, all others
/// use `--set`.
public final class ConfigOptions {
    private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = {
                "Any configuration key, such as raft.election_timeout_ms=2000;",
                "in the environment BALSA_RAFT_ELECTION_TIMEOUT_MS, and so on."
            })
    private Map<String, String> settings = new LinkedHashMap<>();

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec command) {
        for (var setting : Settings.all()) {
            var synopsis = setting.option();
            if (synopsis != null) {
                var words = synopsis.split(" ", 2);
                var option =
                        OptionSpec.builder(words[0])
                                .paramLabel(words[1])
                                .type(String.class)
                                .description(setting.plainText() + " (" + setting + ")")
                                .build();
                options.put(setting, option);
                command.addOption(option);
            }
        }
    }

    /// These options, and the environment variables of the process.
    public Overrides overrides() {
        var overrides = Overrides.none().variables(System.getenv());
        options.forEach((setting, option) ->
                overrides.option(option.longestName(), setting, option.getValue()));
        settings.forEach(overrides::set);
        return overrides;
    }
}
