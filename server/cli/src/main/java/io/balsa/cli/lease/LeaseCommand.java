package io.balsa.cli.lease;

import picocli.CommandLine.Command;

/// `balsa lease`.
@Command(
        name = "lease",
        description = {
            "Grants, renews and revokes leases.",
            "When a lease expires or is revoked, its keys ('balsa put --lease') are deleted."
        },
        subcommands = {
            LeaseGrantCommand.class,
            KeepAliveCommand.class,
            LeaseRevokeCommand.class,
            TimeToLiveCommand.class,
            LeaseListCommand.class
        })
public final class LeaseCommand {}
