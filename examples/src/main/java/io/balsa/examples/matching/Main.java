package io.balsa.examples.matching;

import io.balsa.examples.matching.http.Address;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// Runs one member of an exchange until the process is terminated.
@Command(
        name = "matching-engine",
        description = "Runs one member of an exchange until SIGTERM or Ctrl-C.",
        sortOptions = false,
        mixinStandardHelpOptions = true)
public final class Main implements Callable<Integer> {
    /// The default peer port is the client port plus this offset.
    private static final int RAFT_PORT_OFFSET = 1_000;

    @Option(names = "--id", required = true, description = "Member id, unique and never reused.")
    private long id;

    @Option(
            names = "--http-addr",
            required = true,
            paramLabel = "HOST:PORT",
            description = "Address to listen on for clients.")
    private String httpAddress = "";

    @Option(
            names = "--raft-addr",
            paramLabel = "HOST:PORT",
            description = "Address to listen on for peers (default: the HTTP port + 1000).")
    private @Nullable String raftAddress;

    @Option(
            names = "--initial-members",
            paramLabel = "ID=HOST:PORT,…",
            description = "Raft addresses of the initial members, including this one.")
    private @Nullable String initialMembers;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory (default: matching-<id>).")
    private @Nullable Path data;

    @Option(
            names = "--snapshot-entries",
            defaultValue = "${env:RAFT_SNAPSHOT_PER_EVENTS:-500}",
            description = "Entries between snapshots (default: ${DEFAULT-VALUE}).")
    private long snapshotEntries;

    @Option(
            names = "--check-contracts",
            description = "Check the contracts of log, snapshots and state machine.")
    private boolean checksContracts;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Main()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        var engine = MatchingEngine.start(settings());
        java.lang.Runtime.getRuntime().addShutdownHook(new Thread(engine::close, "end"));
        engine.node().termination().join();
        return 0;
    }

    private MatchingEngine.Settings settings() {
        var http = Address.parse(httpAddress);
        var raft =
                raftAddress == null
                        ? new Address(http.host(), http.port() + RAFT_PORT_OFFSET)
                        : Address.parse(raftAddress);
        return new MatchingEngine.Settings(
                MemberId.of(id),
                new InetSocketAddress(http.host(), http.port()),
                raft,
                initialMembers == null ? "" : initialMembers,
                data == null ? Path.of("matching-" + id) : data,
                snapshotEntries,
                checksContracts);
    }
}
