package io.balsa.cli.config;

import picocli.CommandLine.Command;

/// `balsa config`.
@Command(
        name = "config",
        description = "Validates a member's configuration, or prints an example.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CheckCommand.class, ExampleCommand.class})
public final class ConfigCommand {}
