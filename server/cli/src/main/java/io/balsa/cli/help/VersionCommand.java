package io.balsa.cli.help;

import static java.util.Objects.requireNonNullElse;

import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;

import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;

/// `balsa version`.
@Command(
        name = "version",
        description = {
            "Shows the version of this program.",
            "'balsa status -o json' shows those of the members."
        })
public final class VersionCommand implements Runnable, IVersionProvider {
    @Mixin private OutputOption output = new OutputOption();

    @Override
    public void run() {
        var json = OutputJson.object().put("version", version());
        output.print(json.put("java", Runtime.version().toString()), getVersion()[0] + "\n");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"balsa " + version()};
    }

    /// The version that the build wrote into the jar.
    private static String version() {
        var version = VersionCommand.class.getPackage().getImplementationVersion();
        return requireNonNullElse(version, "(unpackaged)");
    }
}
