package io.balsa.cli.config;

import io.balsa.server.config.Overrides;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.util.LinkedHashMap;
import java.util.Map;

/// The configuration options on the command line: some keys have options of their own, all others
/// use `--set`.
public final class ConfigOptions {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "node.name: the member's name; without --node-id, its id is assigned")
    private @Nullable String name;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT[,...]",
            description =
                    "cluster.join_addrs: join the cluster at these peer"
                            + " addresses; a host name may stand for several")
    private @Nullable String joinAddresses;

    @Option(
            names = "--expect",
            paramLabel = "N",
            description =
                    "cluster.expected_voters: with --join, found a"
                            + " cluster of N members if there is none")
    private @Nullable String expectedVoters;

    @Option(
            names = "--node-id",
            paramLabel = "ID",
            description = "node.node_id, also as NODE_ID in the environment")
    private @Nullable String nodeId;

    @Option(
            names = "--listen-addr",
            paramLabel = "HOST:PORT",
            description = "node.listen_addr: the peer address; LISTEN_ADDR")
    private @Nullable String listenAddress;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "node.data_dir: the data directory; DATA_DIR")
    private @Nullable String dataDirectory;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "http.port: the client port, for both HTTP and gRPC; HTTP_PORT")
    private @Nullable String httpPort;

    @Option(
            names = "--tls-dir",
            paramLabel = "DIR",
            description = "tls.dir: the member's directory from 'balsa tls'; secures both ports")
    private @Nullable String tlsDirectory;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "logging.level: trace, debug, info, warn or error; LOG_LEVEL")
    private @Nullable String logLevel;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = {
                "Any configuration key, such as raft.election_timeout_ms=2000;",
                "in the environment BALSA_RAFT_ELECTION_TIMEOUT_MS, and so on."
            })
    private Map<String, String> settings = new LinkedHashMap<>();

    /// These options, and the environment variables of the process.
    public Overrides overrides() {
        var overrides =
                Overrides.none()
                        .variables(System.getenv())
                        .option("--name", "node.name", name)
                        .option("--join", "cluster.join_addrs", joinAddresses)
                        .option("--expect", "cluster.expected_voters", expectedVoters)
                        .option("--node-id", "node.node_id", nodeId)
                        .option("--listen-addr", "node.listen_addr", listenAddress)
                        .option("--data-dir", "node.data_dir", dataDirectory)
                        .option("--http-port", "http.port", httpPort)
                        .option("--tls-dir", "tls.dir", tlsDirectory)
                        .option("--log-level", "logging.level", logLevel);
        settings.forEach(overrides::set);
        return overrides;
    }
}
