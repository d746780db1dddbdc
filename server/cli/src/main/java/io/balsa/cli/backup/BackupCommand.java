package io.balsa.cli.backup;

import picocli.CommandLine.Command;

/// `balsa backup`.
@Command(
        name = "backup",
        description = "Lists and verifies the continuous backup that backup.url configures.",
        subcommands = {BackupListCommand.class, BackupVerifyCommand.class, BackupKeyCommand.class})
public final class BackupCommand {}
