package io.balsa.cli.snapshot;

import picocli.CommandLine.Command;

/// `balsa snapshot`.
@Command(
        name = "snapshot",
        description = {
            "Saves all keys in a file, and makes a new cluster from it.",
            "The files are those of etcdctl snapshot save, so etcd's can be restored, too."
        },
        subcommands = {
            SnapshotSaveCommand.class,
            SnapshotStatusCommand.class,
            SnapshotRestoreCommand.class
        })
public final class SnapshotCommand {}
