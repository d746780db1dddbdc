package io.balsa.cli.snapshot;

import picocli.CommandLine.Command;

/// `balsa snapshot`.
@Command(
        name = "snapshot",
        description = {
            "Saves a snapshot of all keys to a file, or restores a new cluster from one.",
            "The format is that of 'etcdctl snapshot save', so etcd snapshots can be restored too."
        },
        subcommands = {
            SnapshotSaveCommand.class,
            SnapshotStatusCommand.class,
            SnapshotRestoreCommand.class
        })
public final class SnapshotCommand {}
