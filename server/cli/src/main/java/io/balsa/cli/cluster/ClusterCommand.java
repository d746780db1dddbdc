package io.balsa.cli.cluster;

import picocli.CommandLine.Command;

/// `balsa cluster`.
@Command(
        name = "cluster",
        description =
                "Shows the cluster's status, changes its membership and transfers leadership.",
        subcommands = {
            StatusCommand.class,
            InitCommand.class,
            AddLearnerCommand.class,
            PromoteCommand.class,
            RemoveCommand.class,
            MoveCommand.class,
            TransferCommand.class,
            WatchCommand.class
        })
public final class ClusterCommand {}
