package io.balsa.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.OutputOption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.concurrent.Callable;

/// `balsa config example`.
@Command(
        name = "example",
        description = {
            "Prints a working configuration file that documents every key.",
            "balsa config example > config.toml; balsa serve --config config.toml"
        })
public final class ExampleCommand implements Callable<Integer> {
    private static final String EXAMPLE = "config.toml.example";

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws IOException {
        try (var example =
                requireNonNull(ExampleCommand.class.getResourceAsStream(EXAMPLE), EXAMPLE)) {
            var toml = new String(example.readAllBytes(), UTF_8);
            output.print(Json.object().put("toml", toml), toml);
        }
        return ExitCode.OK;
    }
}
