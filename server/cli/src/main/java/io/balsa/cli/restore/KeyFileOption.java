package io.balsa.cli.restore;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/// The option that names the key of an encrypted backup.
public final class KeyFileOption {
    @Option(
            names = "--key-file",
            defaultValue = "${env:BALSA_BACKUP_KEY_FILE}",
            paramLabel = "FILE",
            description =
                    "The age identities of an encrypted backup."
                            + " Default: BALSA_BACKUP_KEY_FILE.")
    private @Nullable Path path;

    public @Nullable Path path() {
        return path;
    }
}
