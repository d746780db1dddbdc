package io.balsa.cli.lease;

import picocli.CommandLine.Command;

/// `balsa lease`.
@Command(
        name = "lease",
        description = {
            "Grants, renews and revokes leases. When a lease ends, its keys are deleted:",
            "those that were written with 'balsa put --lease'."
        },
        subcommands = {
            LeaseGrantCommand.class,
            KeepAliveCommand.class,
            LeaseRevokeCommand.class,
            TimeToLiveCommand.class,
            LeaseListCommand.class
        })
public final class LeaseCommand {}
