package io.balsa.cli.snapshot;

import picocli.CommandLine.Command;

/// `balsa snapshot`.
@Command(
        name = "snapshot",
        description = {
            "Saves a snapshot of all keys to a file, which 'balsa restore' reads.",
            "The format is that of 'etcdctl snapshot save', so etcd can restore it too."
        },
        subcommands = {SnapshotSaveCommand.class, SnapshotStatusCommand.class})
public final class SnapshotCommand {}
