package io.balsa.cli.lock;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.DurationConverter;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/// `balsa lock NAME -- COMMAND`.
@Command(
        name = "lock",
        description = {
            "Runs a command while holding a lock, and exits with the command's exit code.",
            "The lock is exclusive and granted in FIFO order.",
            "Interoperates with 'etcdctl lock'.",
            "",
            "The command gets a fencing token in BALSA_FENCING_TOKEN that is higher than that of",
            "any previous holder. The protected resource should reject lower tokens.",
            "If the lock is lost, the command and its descendants are terminated.",
            "So are the descendants of a command that a signal kills.",
            "Without a command, the lock is held until Ctrl-C."
        })
public final class LockCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "The command with its arguments. Put -- before it.")
    private List<String> command = List.of();

    @Mixin private LockOptions options = new LockOptions();

    @Override
    public Integer call() throws InterruptedException {
        return new CommandUnderLock(name, "", command, options).run("holds");
    }

    /// The options for acquiring and holding a lock.
    static final class LockOptions {
        @Option(
                names = "--ttl",
                defaultValue = "10s",
                converter = DurationConverter.class,
                paramLabel = "DURATION",
                description = {
                    "TTL of the lock's lease: how long others wait if this process"
                            + " dies or is disconnected",
                    "(default: ${DEFAULT-VALUE})."
                })
        private Duration ttl = Duration.ZERO;

        @Option(
                names = "--wait",
                converter = DurationConverter.class,
                paramLabel = "DURATION",
                description = "How long to wait for the lock (default: forever).")
        private @Nullable Duration wait;

        @Mixin private ClientCommandOptions connection = new ClientCommandOptions();

        Duration ttl() {
            return Arguments.positive("--ttl", ttl);
        }

        /// Null if there is no limit.
        @Nullable Duration waitMax() {
            return wait;
        }

        ClientCommandOptions connection() {
            return connection;
        }
    }
}
