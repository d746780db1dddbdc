package io.balsa.cli.lease;

import io.balsa.cli.lease.LeaseCommand.Ttl;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.LeaseIdConverter;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.KeptLease;
import io.balsa.client.LeaseState;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/// `balsa lease keep-alive ID`.
@Command(
        name = "keep-alive",
        description = {
            "Keeps a lease alive until Ctrl-C. After that, it expires at the end of its TTL.",
            "Reports when renewals fail ('in doubt'), and exits if the lease is lost.",
            "",
            "With a COMMAND, such as a registered service, the lease is revoked and its keys are",
            "deleted when the command exits. If the lease is lost, the command is terminated."
        })
final class KeepAliveCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            converter = LeaseIdConverter.class,
            description = "The lease id.")
    private long id;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "A command to run while the lease is held. Put -- before it.")
    private List<String> command = List.of();

    @Option(names = "--once", description = "Renew it once, and exit.")
    private boolean isOnce;

    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (isOnce && !command.isEmpty()) {
            throw CommandLineFailure.usage("--once and COMMAND are mutually exclusive");
        }
        options.checkDashes(command);
        var client = options.client();
        var lease = client.leases("renewing", leases -> leases.keepAlive(id, this::show));
        var ttl = lease.ttl();
        options.output()
                .printLine(
                        json(LeaseState.HELD).put("ttl_ms", ttl.toMillis()),
                        "lease %s keepalived with TTL(%s)"
                                .formatted(LeaseIdConverter.text(id), Ttl.text(ttl.toMillis())));
        if (!command.isEmpty()) {
            return runUnder(lease);
        }
        if (isOnce) {
            lease.stop();
        }
        client.awaitEnd(lease.end());
        return ExitCode.OK;
    }

    /// Runs the command, then revokes the lease, and returns the exit code of the command.
    private int runUnder(KeptLease lease) throws InterruptedException {
        var shutdown = new DelayedShutdown();
        var loss = "lease %s was lost".formatted(LeaseIdConverter.text(id));
        var exitCode = ExitCode.FAILED;
        try (lease) {
            shutdown.begin();
            exitCode =
                    new CommandUnderLease(lease.end(), lease.ttl(), shutdown.signal(), loss)
                            .run(command, Map.of());
            return exitCode;
        } finally {
            shutdown.end(exitCode);
        }
    }

    /// Does not print a loss: the command fails then, and reports the reason.
    private void show(LeaseState state) {
        if (state != LeaseState.LOST) {
            options.output().printLine(json(state), text(state));
        }
    }

    private String text(LeaseState state) {
        var what =
                state == LeaseState.HELD
                        ? "renewed again"
                        : "in doubt: no member has renewed it for two thirds of its TTL";
        return "lease %s %s".formatted(LeaseIdConverter.text(id), what);
    }

    private ObjectNode json(LeaseState state) {
        return OutputJson.object()
                .put("lease", LeaseIdConverter.text(id))
                .put("state", state.name().toLowerCase(Locale.ROOT));
    }
}
