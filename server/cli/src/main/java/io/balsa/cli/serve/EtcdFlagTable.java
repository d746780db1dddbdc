package io.balsa.cli.serve;

import static io.balsa.cli.serve.EtcdFlag.copied;
import static io.balsa.cli.serve.EtcdFlag.graduated;
import static io.balsa.cli.serve.EtcdFlag.ignored;
import static io.balsa.cli.serve.EtcdFlag.refused;
import static io.balsa.cli.serve.EtcdFlag.removed;
import static io.balsa.cli.serve.EtcdFlag.renamed;
import static io.balsa.cli.serve.EtcdFlag.translated;
import static io.balsa.cli.serve.EtcdValueType.DURATION;
import static io.balsa.cli.serve.EtcdValueType.LIST;
import static io.balsa.cli.serve.EtcdValueType.NUMBER;
import static io.balsa.cli.serve.EtcdValueType.OBSOLETE;
import static io.balsa.cli.serve.EtcdValueType.SIGNED;
import static io.balsa.cli.serve.EtcdValueType.SWITCH;
import static io.balsa.cli.serve.EtcdValueType.TEXT;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// Every flag of etcd 3.4 to 3.7, and what `balsa etcd` does with it. The environment variables and
/// the keys of the configuration file are derived from these names.
///
/// A flag that restricts access is never `ignored`, unless Balsa is at least as strict anyway.
final class EtcdFlagTable {
    private static final String NO_GATEWAY_CLIENT =
            "etcd's JSON gateway connects to its own member with it, and Balsa's needs no"
                    + " connection";

    private static final String NO_BBOLT = "Balsa does not store its data in bbolt";
    private static final String PURGED = "files are deleted once a snapshot replaces them";
    private static final String SCRUBBED = "members always compare their checksums";
    private static final String LEASES = "lease renewals are always replicated";
    private static final String COMPACTION = "compaction paces itself";
    private static final String LATENCY = "latencies are reported as metrics";
    private static final String PEER_TIMEOUT = "peer connections have their own timeouts";
    private static final String NO_DEFRAG = "the store needs no defragmentation";
    private static final String STATIC = "use --initial-cluster or --discovery-srv";
    private static final String NO_DISCOVERY = "no discovery service is used";
    private static final String NO_V2 = "Balsa serves only the v3 API";
    private static final String NO_PROXY = "this is a member, not a v2 proxy";
    private static final String ANCIENT = "etcd ignores it too";

    static final List<EtcdFlag> ALL =
            Stream.of(
                            member(),
                            listeners(),
                            storage(),
                            clustering(),
                            discovery(),
                            security(),
                            observability(),
                            experimental(),
                            version2())
                    .flatMap(List::stream)
                    .toList();

    private EtcdFlagTable() {}

    /// The flag with this name, or null if etcd has none.
    static @Nullable EtcdFlag find(String name) {
        return ALL.stream().filter(flag -> flag.name().equals(name)).findFirst().orElse(null);
    }

    private static List<EtcdFlag> member() {
        return List.of(
                translated("config-file", TEXT),
                translated("version", SWITCH),
                translated("help", SWITCH),
                renamed("h", SWITCH, "help"),
                translated("name", TEXT),
                translated("data-dir", TEXT),
                copied("heartbeat-interval", NUMBER),
                copied("election-timeout", NUMBER),
                ignored("initial-election-tick-advance", SWITCH, "elections do not count ticks"),
                ignored("pre-vote", SWITCH, "pre-vote is always on"),
                copied("max-txn-ops", NUMBER),
                copied("max-request-bytes", NUMBER),
                copied("max-concurrent-streams", NUMBER),
                copied("watch-progress-notify-interval", DURATION),
                ignored("feature-gates", LIST, "what they enable is always on, or not needed"),
                ignored("downgrade-check-time", DURATION, "Balsa has no downgrade API"));
    }

    private static List<EtcdFlag> listeners() {
        return List.of(
                translated("listen-peer-urls", LIST),
                translated("listen-client-urls", LIST),
                translated("listen-client-http-urls", LIST),
                translated("listen-metrics-urls", LIST),
                translated("enable-grpc-gateway", SWITCH),
                ignored("socket-reuse-port", SWITCH, "a port belongs to one member"),
                ignored("socket-reuse-address", SWITCH, "a port can always be bound again at once"),
                ignored("grpc-keepalive-min-time", DURATION, "clients may ping at any interval"),
                copied("grpc-keepalive-interval", DURATION),
                copied("grpc-keepalive-timeout", DURATION),
                ignored("raft-read-timeout", DURATION, PEER_TIMEOUT),
                ignored("raft-write-timeout", DURATION, PEER_TIMEOUT));
    }

    private static List<EtcdFlag> storage() {
        return List.of(
                copied("wal-dir", TEXT),
                copied("snapshot-count", NUMBER),
                copied("snapshot-catchup-entries", NUMBER),
                ignored("max-snapshots", NUMBER, PURGED),
                ignored("max-wals", NUMBER, PURGED),
                copied("quota-backend-bytes", SIGNED),
                translated("auto-compaction-mode", TEXT),
                translated("auto-compaction-retention", TEXT),
                ignored("compaction-batch-limit", SIGNED, COMPACTION),
                ignored("compaction-sleep-interval", DURATION, COMPACTION),
                ignored("corrupt-check-time", DURATION, SCRUBBED),
                ignored("compact-hash-check-time", DURATION, SCRUBBED),
                ignored("backend-batch-interval", DURATION, NO_BBOLT),
                ignored("backend-batch-limit", SIGNED, NO_BBOLT),
                ignored("backend-bbolt-freelist-type", TEXT, NO_BBOLT),
                ignored("memory-mlock", SWITCH, NO_BBOLT),
                ignored("bootstrap-defrag-threshold-megabytes", NUMBER, NO_DEFRAG),
                ignored("unsafe-no-fsync", SWITCH, "acknowledged writes are always durable"));
    }

    private static List<EtcdFlag> clustering() {
        return List.of(
                translated("initial-advertise-peer-urls", LIST),
                copied("advertise-client-urls", LIST),
                translated("initial-cluster", TEXT),
                translated("initial-cluster-state", TEXT),
                copied("initial-cluster-token", TEXT),
                copied("strict-reconfig-check", SWITCH),
                ignored("max-learners", SIGNED, "the number of learners is not limited"),
                copied("discovery-srv", TEXT),
                copied("discovery-srv-name", TEXT),
                // For disaster recovery.
                copied("force-new-cluster", SWITCH));
    }

    /// Without its discovery service, each member would found a cluster of its own.
    private static List<EtcdFlag> discovery() {
        return List.of(
                refused("discovery", TEXT, STATIC),
                refused("discovery-endpoints", LIST, STATIC),
                refused("discovery-token", TEXT, STATIC),
                ignored("discovery-fallback", TEXT, NO_DISCOVERY),
                ignored("discovery-proxy", TEXT, NO_DISCOVERY),
                ignored("discovery-dial-timeout", DURATION, NO_DISCOVERY),
                ignored("discovery-request-timeout", DURATION, NO_DISCOVERY),
                ignored("discovery-keepalive-time", DURATION, NO_DISCOVERY),
                ignored("discovery-keepalive-timeout", DURATION, NO_DISCOVERY),
                ignored("discovery-insecure-transport", SWITCH, NO_DISCOVERY),
                ignored("discovery-insecure-skip-tls-verify", SWITCH, NO_DISCOVERY),
                ignored("discovery-cert", TEXT, NO_DISCOVERY),
                ignored("discovery-key", TEXT, NO_DISCOVERY),
                ignored("discovery-cacert", TEXT, NO_DISCOVERY),
                ignored("discovery-user", TEXT, NO_DISCOVERY),
                ignored("discovery-password", TEXT, NO_DISCOVERY));
    }

    private static List<EtcdFlag> security() {
        return List.of(
                translated("cert-file", TEXT),
                translated("key-file", TEXT),
                translated("trusted-ca-file", TEXT),
                translated("client-cert-auth", SWITCH),
                translated("auto-tls", SWITCH),
                ignored("client-cert-file", TEXT, NO_GATEWAY_CLIENT),
                ignored("client-key-file", TEXT, NO_GATEWAY_CLIENT),
                translated("client-crl-file", TEXT),
                translated("client-cert-allowed-hostname", LIST),
                // etcd has it only in its configuration file.
                translated("client-cert-allowed-cn", LIST),
                translated("peer-cert-file", TEXT),
                translated("peer-key-file", TEXT),
                translated("peer-trusted-ca-file", TEXT),
                translated("peer-client-cert-auth", SWITCH),
                translated("peer-auto-tls", SWITCH),
                translated("peer-client-cert-file", TEXT),
                translated("peer-client-key-file", TEXT),
                translated("peer-crl-file", TEXT),
                translated("peer-cert-allowed-cn", LIST),
                translated("peer-cert-allowed-hostname", LIST),
                translated("peer-skip-client-san-verification", SWITCH),
                translated("self-signed-cert-validity", NUMBER),
                translated("cipher-suites", LIST),
                translated("tls-min-version", TEXT),
                translated("tls-max-version", TEXT),
                // HTTP.
                translated("cors", LIST),
                translated("host-whitelist", LIST),
                // Authentication.
                translated("auth-token", TEXT),
                translated("auth-token-ttl", NUMBER),
                translated("bcrypt-cost", NUMBER));
    }

    private static List<EtcdFlag> observability() {
        return List.of(
                translated("metrics", TEXT),
                ignored("enable-pprof", SWITCH, "profile the JVM with Java Flight Recorder"),
                ignored("logger", TEXT, "there is one logger"),
                translated("log-level", TEXT),
                translated("debug", SWITCH),
                ignored("log-package-levels", TEXT, "Balsa does not have etcd's packages"),
                translated("log-format", TEXT),
                translated("log-outputs", LIST),
                renamed("log-output", LIST, "log-outputs"),
                translated("enable-log-rotation", SWITCH),
                translated("log-rotation-config-json", TEXT),
                ignored("warning-apply-duration", DURATION, LATENCY),
                ignored("warning-unary-request-duration", DURATION, LATENCY),
                translated("enable-distributed-tracing", SWITCH),
                translated("distributed-tracing-address", TEXT),
                translated("distributed-tracing-service-name", TEXT),
                ignored("distributed-tracing-instance-id", TEXT, "spans carry the member's id"),
                translated("distributed-tracing-sampling-rate", SIGNED));
    }

    private static List<EtcdFlag> experimental() {
        return List.of(
                graduated("experimental-backend-bbolt-freelist-type", TEXT),
                graduated("experimental-bootstrap-defrag-threshold-megabytes", NUMBER),
                graduated("experimental-compact-hash-check-time", DURATION),
                graduated("experimental-compaction-batch-limit", SIGNED),
                graduated("experimental-compaction-sleep-interval", DURATION),
                graduated("experimental-corrupt-check-time", DURATION),
                graduated("experimental-distributed-tracing-address", TEXT),
                graduated("experimental-distributed-tracing-instance-id", TEXT),
                graduated("experimental-distributed-tracing-sampling-rate", SIGNED),
                graduated("experimental-distributed-tracing-service-name", TEXT),
                graduated("experimental-downgrade-check-time", DURATION),
                graduated("experimental-enable-distributed-tracing", SWITCH),
                graduated("experimental-memory-mlock", SWITCH),
                graduated("experimental-peer-skip-client-san-verification", SWITCH),
                graduated("experimental-snapshot-catchup-entries", NUMBER),
                graduated("experimental-warning-apply-duration", DURATION),
                graduated("experimental-warning-unary-request-duration", DURATION),
                graduated("experimental-watch-progress-notify-interval", DURATION),
                ignored("experimental-compact-hash-check-enabled", SWITCH, SCRUBBED),
                ignored("experimental-initial-corrupt-check", SWITCH, SCRUBBED),
                ignored("experimental-enable-lease-checkpoint", SWITCH, LEASES),
                ignored("experimental-enable-lease-checkpoint-persist", SWITCH, LEASES),
                ignored("experimental-stop-grpc-service-on-defrag", SWITCH, NO_DEFRAG),
                ignored("experimental-txn-mode-write-with-shared-buffer", SWITCH, NO_BBOLT));
    }

    /// The v2 API and its proxy, and what is left of even earlier versions.
    private static List<EtcdFlag> version2() {
        return List.of(
                removed("enable-v2", SWITCH, NO_V2),
                removed("experimental-enable-v2v3", TEXT, NO_V2),
                ignored("v2-deprecation", TEXT, NO_V2),
                refused("proxy", TEXT, "point clients at the members, or at a load balancer"),
                ignored("proxy-failure-wait", NUMBER, NO_PROXY),
                ignored("proxy-refresh-interval", NUMBER, NO_PROXY),
                ignored("proxy-dial-timeout", NUMBER, NO_PROXY),
                ignored("proxy-write-timeout", NUMBER, NO_PROXY),
                ignored("proxy-read-timeout", NUMBER, NO_PROXY),
                ignored("cluster-active-size", OBSOLETE, ANCIENT),
                ignored("cluster-remove-delay", OBSOLETE, ANCIENT),
                ignored("cluster-sync-interval", OBSOLETE, ANCIENT),
                ignored("config", OBSOLETE, ANCIENT),
                ignored("force", OBSOLETE, ANCIENT),
                ignored("max-result-buffer", OBSOLETE, ANCIENT),
                ignored("max-retry-attempts", OBSOLETE, ANCIENT),
                ignored("peer-election-timeout", OBSOLETE, ANCIENT),
                ignored("peer-heartbeat-interval", OBSOLETE, ANCIENT),
                ignored("retry-interval", OBSOLETE, ANCIENT),
                ignored("snapshot", OBSOLETE, ANCIENT),
                ignored("test.coverprofile", OBSOLETE, ANCIENT),
                ignored("test.outputdir", OBSOLETE, ANCIENT),
                ignored("v", OBSOLETE, ANCIENT),
                ignored("vv", OBSOLETE, ANCIENT));
    }
}
