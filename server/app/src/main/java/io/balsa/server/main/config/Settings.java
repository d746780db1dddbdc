package io.balsa.server.main.config;

import static io.balsa.server.setting.SettingType.COUNT;
import static io.balsa.server.setting.SettingType.FLAG;
import static io.balsa.server.setting.SettingType.FRACTION;
import static io.balsa.server.setting.SettingType.MILLIS;
import static io.balsa.server.setting.SettingType.PATH;
import static io.balsa.server.setting.SettingType.SECONDS;
import static io.balsa.server.setting.SettingType.SECONDS_OR_NEVER;
import static io.balsa.server.setting.SettingType.SIZE;
import static io.balsa.server.setting.SettingType.SIZE_OR_NEVER;
import static io.balsa.server.setting.SettingType.TEXT;
import static io.balsa.server.setting.SettingType.WORDS;
import static io.balsa.server.setting.SettingType.choice;
import static io.balsa.server.setting.SettingType.integer;
import static io.balsa.server.setting.SettingType.listOf;
import static io.balsa.server.setting.SettingType.millis;
import static io.balsa.server.setting.SettingType.number;
import static io.balsa.server.setting.SettingType.oneOf;

import io.balsa.base.DiskFile;
import io.balsa.kv.store.StoreOptions;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.managed.DataFiles;
import io.balsa.raft.managed.ManagedMemberBuilder;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.kernel.auth.JwtKeys;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.auth.UserTokens.TokenSettings;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ServerConfig.Audit;
import io.balsa.server.main.config.ServerConfig.Format;
import io.balsa.server.main.config.ServerConfig.Level;
import io.balsa.server.main.config.ServerConfig.LogKind;
import io.balsa.server.main.config.ServerConfig.Peer;
import io.balsa.server.main.config.ServerConfig.PeerProtocol;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;
import io.balsa.tls.TlsPolicy.Verification;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Every setting of a member: the rows of this table, and then those of each feature. Parsing, the
/// options of `balsa serve`, the example file and the reference page all come from [#all].
///
/// To add one, add a row, and read it with [ServerConfig#get]. Add one only if two real deployments
/// need different values.
public final class Settings {
    private static final Map<String, Setting<?>> ALL = new LinkedHashMap<>();

    // ---- The types of only a few rows ----

    private static final SettingType<String> MEMBER_NAME =
            TEXT.that(
                    MemberAttributes::isValidName,
                    "at most %d printable characters".formatted(MemberAttributes.NAME_LENGTH_MAX));
    private static final SettingType<ListenUrl> SOCKET =
            new SettingType<>(SettingType.Kind.TEXT, Long.MAX_VALUE, ListenUrl::ofLiteral);
    private static final SettingType<List<ListenUrl>> SOCKETS =
            listOf(SOCKET).map(Settings::notEmpty);
    private static final SettingType<Address> PEER_ADDRESS = SOCKET.map(ListenUrl::address);
    private static final SettingType<String> CLIENT_URL =
            TEXT.that(ListenUrl::isValid, "URLs such as http://10.0.0.1:2379");
    private static final SettingType<String> ORIGIN =
            matching("\\*|https?://[^/,\\s]+", "origins such as https://example.com, or *");
    private static final SettingType<String> HOST =
            matching(
                            "(?i)\\*|(\\*\\.)?[a-z0-9_.-]+",
                            "host names without a port, such as etcd.example.com"
                                    + " or *.example.com, or *")
                    .map(host -> host.toLowerCase(Locale.ROOT));
    private static final SettingType<Long> HEXADECIMAL =
            matching("\\p{XDigit}{1,16}", "1 to 16 hexadecimal digits")
                    .map(digits -> Long.parseUnsignedLong(digits, 16));
    private static final SettingType<String> TOKEN =
            oneOf(
                    Stream.concat(
                                    Stream.of("simple"),
                                    Stream.of(JwtKeys.Method.values()).map(SettingType::word))
                            .toList());
    private static final SettingType<Integer> SEGMENT_SIZE =
            integer(1 << 20, DataFiles.SEGMENT_BYTES_MAX)
                    .that(bytes -> bytes % DiskFile.PAGE_BYTES == 0, "a multiple of 4096");

    /// The suites that have forward secrecy, and that both Go and the JDK implement.
    private static final SettingType<String> CIPHER_SUITE =
            matching(
                    "TLS_ECDHE_(ECDSA|RSA)_WITH_(AES_128_GCM_SHA256|AES_256_GCM_SHA384"
                            + "|CHACHA20_POLY1305_SHA256|AES_(128|256)_CBC_SHA|AES_128_CBC_SHA256)",
                    "cipher suites of TLS 1.2 with forward secrecy, such"
                            + " as TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    // ---- The member and its ports ----

    public static final Setting<String> NAME =
            row(
                            "node.name",
                            MEMBER_NAME,
                            "The name; `member-` and the id if empty. Without a"
                                    + " `node.node_id`, the cluster then assigns the id.")
                    .or("")
                    .option("--name NAME")
                    .etcd("name");
    public static final Setting<Long> NODE_ID =
            row("node.node_id", number(1, Long.MAX_VALUE), "The id, which must never be reused.")
                    .or(1)
                    .option("--node-id ID")
                    .variable("NODE_ID")
                    .called("node_id");
    public static final Setting<List<ListenUrl>> PEER_LISTEN =
            row("node.listen_addr", SOCKETS, "[Where to listen](#addresses) for peers.")
                    .or("127.0.0.1:2380")
                    .option("--listen-addr HOST:PORT")
                    .variable("LISTEN_ADDR")
                    .etcd("listen-peer-urls")
                    .called("listen_addr");
    public static final Setting<List<ListenUrl>> PEER_ADVERTISE =
            row(
                            "node.advertise_addr",
                            SOCKETS,
                            "Where peers connect to this member; by default its listen address.")
                    .etcd("initial-advertise-peer-urls");
    public static final Setting<Path> DATA_DIR =
            row(
                            "node.data_dir",
                            PATH,
                            "The data directory; by default `./data/` and the name,"
                                    + " or `./data/node_ID`.")
                    .option("--data-dir DIR")
                    .variable("DATA_DIR")
                    .etcd("data-dir");
    public static final Setting<Boolean> HTTP_ENABLED =
            row("http.enabled", FLAG, "Serve HTTP on the client port, in addition to gRPC.")
                    .or(true);
    public static final Setting<List<ListenUrl>> CLIENT_LISTEN =
            row("http.listen_addr", SOCKETS, "[Where to listen](#addresses) for clients.")
                    .or("127.0.0.1:2379")
                    .etcd("listen-client-urls");
    public static final Setting<Integer> CLIENT_PORT =
            row("http.port", integer(0, 65_535), "Replaces the port of `http.listen_addr`.")
                    .option("--http-port PORT")
                    .variable("HTTP_PORT");
    public static final Setting<List<String>> CLIENT_ADVERTISE =
            row(
                            "http.advertise_urls",
                            listOf(CLIENT_URL),
                            "The URLs that clients are told; by default that of the client port.")
                    .or("")
                    .etcd("advertise-client-urls");
    public static final Setting<List<String>> CORS_ORIGINS =
            row(
                            "http.cors_origins",
                            listOf(ORIGIN),
                            "Web origins that may use the HTTP API, or `*`.")
                    .or("")
                    .etcd("cors");
    public static final Setting<List<String>> HTTP_HOSTS =
            row(
                            "http.allowed_hosts",
                            listOf(HOST),
                            "More [host names](security.md#host-names) to accept in"
                                    + " plaintext HTTP requests, or `*`.")
                    .or("")
                    .etcd("host-whitelist");

    // ---- Raft ----

    public static final Setting<Duration> HEARTBEAT =
            row(
                            "raft.heartbeat_interval_ms",
                            millis(600_000),
                            "The interval between the leader's heartbeats.")
                    .or(100)
                    .etcd("heartbeat-interval");
    public static final Setting<Duration> ELECTION_TIMEOUT =
            row(
                            "raft.election_timeout_ms",
                            millis(600_000),
                            "How long a member waits for a heartbeat, at least, before"
                                    + " it starts an election.")
                    .or(1_000)
                    .etcd("election-timeout")
                    .shared();
    public static final Setting<Duration> ELECTION_TIMEOUT_MAX =
            row(
                    "raft.election_timeout_max_ms",
                    millis(1_200_000),
                    "How long at most; by default twice that.");
    public static final Setting<Integer> MESSAGE_ENTRIES_MAX =
            row(
                            "raft.max_payload_entries",
                            integer(1, 1_000_000),
                            "The most entries in one message to a follower.")
                    .or(4_096);
    public static final Setting<PeerProtocol> TRANSPORT =
            row(
                            "raft.transport",
                            choice(PeerProtocol.class),
                            "The protocol of all peers:"
                                    + " `grpc`, [`http`](../internals/peer-http.md) or"
                                    + " [`tcp`](../internals/peer-tcp.md).")
                    .or("tcp");
    public static final Setting<Integer> PRIORITY =
            row(
                            "raft.priority",
                            integer(0, ManagedMemberBuilder.PRIORITY_MAX),
                            "From 0 to 100. The healthy voter with the highest [becomes"
                                    + " the leader](autopilot.md#prefer-a-leader).")
                    .or(ManagedMemberBuilder.PRIORITY_MAX);
    public static final Setting<Boolean> LEASE_READS =
            row(
                            "raft.lease_reads",
                            FLAG,
                            "Let the leader serve reads without a"
                                    + " quorum ([conditions](../internals/lease-reads.md)).")
                    .or(false)
                    .shared();
    public static final Setting<Boolean> REPAIR_DATA =
            row(
                            "raft.repair_data",
                            FLAG,
                            "[Replace corrupt files](corruption.md) from"
                                    + " other members, instead of refusing to start.")
                    .or(true);

    // ---- The cluster ----

    public static final Setting<String> CLUSTER_NAME =
            row("cluster.name", TEXT, "Members of clusters with different names reject each other.")
                    .or("balsa")
                    .etcd("initial-cluster-token");
    public static final Setting<Boolean> BOOTSTRAP =
            row(
                            "cluster.bootstrap",
                            FLAG,
                            "Create the cluster. Set it on exactly one of the initial members.")
                    .or(false);
    public static final Setting<Boolean> JOIN =
            row("cluster.join", FLAG, "Join an existing cluster.")
                    .or(false)
                    .etcd("initial-cluster-state");
    public static final Setting<Long> CLUSTER_ID =
            row(
                    "cluster.id",
                    HEXADECIMAL,
                    "The cluster to join, if no member in `cluster.peers` is running yet.");
    public static final Setting<List<Address>> JOIN_ADDRESSES =
            row(
                            "cluster.join_addrs",
                            listOf(PEER_ADDRESS),
                            "Peer addresses at which a member without data"
                                    + " [adds itself](autopilot.md). A host name may stand for"
                                    + " several.")
                    .or("")
                    .option("--join HOST:PORT[,...]");
    public static final Setting<String> INITIAL_MEMBERS =
            row(
                            "cluster.initial_members",
                            TEXT,
                            "Members by name:"
                                    + " `a=http://10.0.0.1:2380,b=http://10.0.0.2:2380`."
                                    + " Ignored once the member has data.")
                    .or("")
                    .etcd("initial-cluster");
    public static final Setting<String> DISCOVERY_SRV =
            row("cluster.discovery_srv", TEXT, "A DNS domain whose SRV records list them instead.")
                    .or("")
                    .etcd("discovery-srv");
    public static final Setting<Boolean> FORCE_NEW =
            row(
                            "cluster.force_new",
                            FLAG,
                            "After a [quorum loss](recovery.md#quorum-loss), make this"
                                    + " the only member of a new cluster, once.")
                    .or(false)
                    .etcd("force-new-cluster");
    public static final Setting<Integer> EXPECTED_VOTERS =
            row(
                            "cluster.expected_voters",
                            integer(1, Integer.MAX_VALUE),
                            "The number of initial members. With join addresses, this"
                                    + " many [create a cluster](autopilot.md#create-a-cluster) if"
                                    + " there is none.")
                    .option("--expect N");
    public static final Setting<Path> SECRET_FILE =
            row(
                    "cluster.secret_file",
                    PATH,
                    "The [secret](security.md#a-shared-secret) that all members share.");
    public static final Setting<List<Peer>> PEERS =
            row(
                            "cluster.peers",
                            Peer.LIST,
                            "The other initial members: tables with `node_id`, `addr`"
                                    + " and optionally `client_addr`, or"
                                    + " `2=10.0.0.2:2380,3=10.0.0.3:2380`.")
                    .or("");

    // ---- Data ----

    public static final Setting<Duration> SNAPSHOT_INTERVAL =
            row(
                            "snapshot.checkpoint_interval_secs",
                            SECONDS_OR_NEVER,
                            "Take a snapshot at this interval, if anything was written. 0"
                                    + " means never.")
                    .or(3_600);
    public static final Setting<Long> SNAPSHOT_ENTRIES =
            row(
                            "snapshot.entries_max",
                            SIZE_OR_NEVER,
                            "Take one after this many entries. 0 means never.")
                    .or(100_000)
                    .etcd("snapshot-count");
    public static final Setting<Long> SNAPSHOT_BYTES =
            row(
                            "snapshot.bytes_max",
                            SIZE_OR_NEVER,
                            "Take one after the log has grown by this much. 0 means never.")
                    .or(256 << 20);
    public static final Setting<Integer> DELTAS_MAX =
            row(
                            "snapshot.max_delta_chain",
                            integer(1, 1_000),
                            "Merge the [deltas](snapshot-errors.md) of a snapshot"
                                    + " when there are this many.")
                    .or(5);
    public static final Setting<Long> DELTA_MEBIBYTES_MAX =
            row(
                            "snapshot.max_delta_bytes_mb",
                            number(1, 1 << 20),
                            "Merge them when they have this many MiB.")
                    .or(300);
    public static final Setting<Long> TRANSFER_RATE =
            row(
                            "snapshot.transfer_bytes_per_second_max",
                            number(1, SIZE.max()),
                            "The rate at which snapshots are sent, to all members together.")
                    .or(64 << 20);
    public static final Setting<Duration> HISTORY_TIME =
            row(
                            "history.retention_secs",
                            SECONDS_OR_NEVER,
                            "Compact revisions that are older than this. 0 keeps all history."
                                    + " Without a retention, the oldest goes when the"
                                    + " [quota](quota.md) is near."
                                    + " The leader's value counts.")
                    .etcd("auto-compaction-retention")
                    .reloadable()
                    .shared();
    public static final Setting<Long> HISTORY_REVISIONS =
            row(
                            "history.retention_revisions",
                            SIZE_OR_NEVER,
                            "Every five minutes, compact all but this many revisions. 0"
                                    + " keeps all history.")
                    .reloadable()
                    .shared();
    public static final Setting<String> RESTORE_FROM =
            row(
                            "restore.from",
                            BackupLocation.URL,
                            "A backup, snapshot file or data directory to [restore at the"
                                    + " first start](restore.md#restoring-at-the-first-start).")
                    .or("");
    public static final Setting<RestoreTarget> RESTORE_TO =
            row(
                            "restore.to",
                            TEXT.map(Settings::restoreTarget),
                            "The time or revision to restore; empty for the latest.")
                    .or("");
    public static final Setting<Path> RESTORE_KEY_FILE =
            row("restore.key_file", PATH, "The age identities that decrypt that backup.");
    public static final Setting<LogKind> LOG_KIND =
            row(
                            "storage.log",
                            choice(LogKind.class),
                            "The Raft log: `segmented` or [`rocksdb`](rocksdb.md). An"
                                    + " existing log is converted at startup.")
                    .or("segmented");
    public static final Setting<Path> LOG_DIR =
            row(
                            "storage.log_dir",
                            PATH,
                            "Keep the Raft log below this directory, usually on a disk of"
                                    + " its own. An existing log is moved at startup.")
                    .etcd("wal-dir");
    public static final Setting<Boolean> COMPRESSION =
            row("storage.enable_compression", FLAG, "Ignored: values are not compressed.");
    public static final Setting<Duration> FLUSH_INTERVAL =
            row(
                    "storage.flush_interval_ms",
                    MILLIS,
                    "Ignored: a write is durable on a majority before it is acknowledged.");

    // ---- Telemetry ----

    public static final Setting<Level> LOG_LEVEL =
            row(
                            "logging.level",
                            choice(Level.class),
                            "`trace`, `debug`, `info`, `warn` or `error`.")
                    .or("info")
                    .option("--log-level LEVEL")
                    .variable("LOG_LEVEL")
                    .etcd("log-level")
                    .reloadable();
    public static final Setting<Format> LOG_FORMAT =
            row(
                            "logging.format",
                            choice(Format.class),
                            "`text`, or `json` for one object per line.")
                    .or("text")
                    .etcd("log-format");
    public static final Setting<Audit> AUDIT =
            row(
                            "logging.audit",
                            choice(Audit.class),
                            "The [audit log](audit-log.md): `changes`, `all` or `off`.")
                    .or("off")
                    .reloadable();
    public static final Setting<List<String>> LOG_OUTPUTS =
            row(
                            "logging.outputs",
                            WORDS.that(outputs -> !outputs.isEmpty(), "stderr, stdout or files"),
                            "`stderr`, `stdout` or files.")
                    .or("stderr")
                    .etcd("log-outputs");
    public static final Setting<Long> LOG_FILE_BYTES =
            row(
                            "logging.file_bytes_max",
                            SIZE,
                            "Rotate log files at this size, and daily. 0 means never.")
                    .or(0);
    public static final Setting<Integer> LOG_FILES =
            row(
                            "logging.retention_files",
                            integer(0, 100_000),
                            "Keep rotated files as large as this many full ones together."
                                    + " 0 keeps all.")
                    .or(0);
    public static final Setting<Boolean> METRICS =
            row("metrics.enabled", FLAG, "Serve [metrics](metrics.md) on the client port.")
                    .or(true);
    public static final Setting<List<ListenUrl>> METRICS_LISTEN =
            row(
                            "metrics.listen_addr",
                            listOf(SOCKET),
                            "[Where else](#addresses) to serve metrics and health checks,"
                                    + " and nothing else.")
                    .or("")
                    .etcd("listen-metrics-urls");

    // ---- Security ----

    public static final Setting<Path> TLS_DIR =
            row(
                            "tls.dir",
                            PATH,
                            "The member's directory from"
                                    + " [`balsa tls`](tls.md#a-secured-cluster). Secures both"
                                    + " ports, and requires client certificates.")
                    .option("--tls-dir DIR");
    public static final Setting<Path> CERT_FILE =
            row(
                            "tls.cert_file",
                            PATH,
                            "The [certificate](tls.md) chain of the client port, in"
                                    + " PEM format.")
                    .etcd("cert-file");
    public static final Setting<Path> KEY_FILE =
            row("tls.key_file", PATH, "Its private key, unencrypted.").etcd("key-file");
    public static final Setting<Path> CA_FILE =
            row("tls.trusted_ca_file", PATH, "The CAs of client certificates.")
                    .etcd("trusted-ca-file");
    public static final Setting<Boolean> CLIENT_CERT_AUTH =
            row(
                            "tls.client_cert_auth",
                            FLAG,
                            "Require a client certificate. On by default with `tls.dir`.")
                    .etcd("client-cert-auth");
    public static final Setting<Boolean> AUTO_TLS =
            row("tls.auto", FLAG, "Use a [generated certificate](tls.md#generated-certificates).")
                    .or(false)
                    .etcd("auto-tls");
    public static final Setting<Path> CRL_FILE =
            row(
                            "tls.crl_file",
                            PATH,
                            "A [revocation list](tls.md#restricting-certificates)"
                                    + " for client certificates.")
                    .etcd("client-crl-file");
    public static final Setting<List<String>> ALLOWED_NAMES =
            row(
                            "tls.allowed_common_names",
                            WORDS,
                            "A client certificate must have one of these common names.")
                    .or("")
                    .etcd("client-cert-allowed-cn");
    public static final Setting<List<String>> ALLOWED_HOSTS =
            row("tls.allowed_hosts", WORDS, "It must be valid for one of these hosts.")
                    .or("")
                    .etcd("client-cert-allowed-hostname");
    public static final Setting<List<String>> TLS_VERSIONS =
            row(
                            "tls.versions",
                            listOf(oneOf(List.of("1.2", "1.3")))
                                    .that(all -> !all.isEmpty(), "1.2, 1.3 or both"),
                            "The versions of TLS on both ports.")
                    .or("1.2,1.3");
    public static final Setting<List<String>> CIPHER_SUITES =
            row(
                            "tls.cipher_suites",
                            listOf(CIPHER_SUITE),
                            "The [cipher suites](tls.md#versions-and-cipher-suites) of"
                                    + " TLS 1.2 on both ports.")
                    .or("")
                    .etcd("cipher-suites");
    public static final Setting<Path> PEER_CERT_FILE =
            row("peer_tls.cert_file", PATH, "The certificate chain for peer connections.")
                    .etcd("peer-cert-file");
    public static final Setting<Path> PEER_KEY_FILE =
            row("peer_tls.key_file", PATH, "Its private key.").etcd("peer-key-file");
    public static final Setting<Path> PEER_CA_FILE =
            row("peer_tls.trusted_ca_file", PATH, "The CAs of peer certificates.")
                    .etcd("peer-trusted-ca-file");

    public static final Setting<Path> OUTBOUND_CERT_FILE =
            row(
                            "peer_tls.client_cert_file",
                            PATH,
                            "Another certificate for the connections that this member opens.")
                    .etcd("peer-client-cert-file");

    public static final Setting<Path> OUTBOUND_KEY_FILE =
            row("peer_tls.client_key_file", PATH, "Its private key.").etcd("peer-client-key-file");
    public static final Setting<Verification> PEER_VERIFY =
            row(
                    "peer_tls.verify",
                    choice(Verification.class),
                    "[What members verify](tls.md#what-members-verify): `none`,"
                            + " `server`, `mutual` (the default) or `address`.");
    public static final Setting<Boolean> PEER_AUTO_TLS =
            row("peer_tls.auto", FLAG, "Use a generated certificate, and verify nothing.")
                    .or(false)
                    .etcd("peer-auto-tls");
    public static final Setting<Path> PEER_CRL_FILE =
            row("peer_tls.crl_file", PATH, "A revocation list for peer certificates.")
                    .etcd("peer-crl-file");
    public static final Setting<List<String>> PEER_ALLOWED_NAMES =
            row(
                            "peer_tls.allowed_common_names",
                            WORDS,
                            "A peer certificate must have one of these common names.")
                    .or("")
                    .etcd("peer-cert-allowed-cn");
    public static final Setting<List<String>> PEER_ALLOWED_HOSTS =
            row("peer_tls.allowed_hosts", WORDS, "It must be valid for one of these hosts.")
                    .or("")
                    .etcd("peer-cert-allowed-hostname");
    public static final Setting<Path> ADMIN_TOKEN_FILE =
            row(
                    "admin.token_file",
                    PATH,
                    "The token that"
                            + " [administrative requests](security.md#who-may-change-the-cluster)"
                            + " need.");
    public static final Setting<Boolean> ADMIN_CERT_AUTH =
            row(
                    "admin.client_cert_auth",
                    FLAG,
                    "Accept a client certificate for them. On by default with `tls.dir` and"
                            + " no token.");
    public static final Setting<Boolean> SELF_JOIN =
            row("admin.self_join", FLAG, "Let a new member [add itself](security.md#who-may-join).")
                    .or(true);
    public static final Setting<Path> ROOT_PASSWORD_FILE =
            row(
                    "auth.root_password_file",
                    PATH,
                    "The password of `root`."
                            + " [Enables"
                            + " authentication](users.md#authentication-from-the-first-start) at"
                            + " every start.");
    public static final Setting<String> TOKEN_KIND =
            row(
                            "auth.token",
                            TOKEN,
                            "The [tokens](users.md#tokens) of users: `simple`, or"
                                    + " JWTs signed by `HS256`, `RS256`, `PS256`, `ES256`, the same"
                                    + " with 384 or 512, or `EdDSA`.")
                    .or("simple")
                    .etcd("auth-token")
                    .shared();
    public static final Setting<Duration> TOKEN_TTL =
            row(
                            "auth.token_ttl_secs",
                            SECONDS,
                            "How long a simple token is valid after its last use, or a"
                                    + " JWT after the login.")
                    .or(TokenSettings.DEFAULT_TTL.toSeconds())
                    .etcd("auth-token-ttl");
    public static final Setting<Path> JWT_PRIVATE_KEY_FILE =
            row(
                    "auth.jwt_private_key_file",
                    PATH,
                    "The key that signs JWTs, in PEM format; for `HS`, the shared secret.");
    public static final Setting<Path> JWT_PUBLIC_KEY_FILE =
            row(
                    "auth.jwt_public_key_file",
                    PATH,
                    "The key that verifies them. With this alone, the member issues none.");

    // ---- Limits ----

    public static final Setting<Integer> REQUEST_BYTES_MAX =
            row("limits.request_bytes_max", COUNT, "The size of a request.")
                    .or(KvLimits.DEFAULT.requestBytesMax())
                    .etcd("max-request-bytes")
                    .shared();
    public static final Setting<Integer> TXN_OPERATIONS_MAX =
            row(
                            "limits.txn_operations_max",
                            COUNT,
                            "The compares of a transaction, and the operations of each branch.")
                    .or(KvLimits.DEFAULT.operationsMax())
                    .etcd("max-txn-ops")
                    .reloadable()
                    .shared();
    public static final Setting<Integer> TXN_KEYS_MAX =
            row(
                            "limits.txn_keys_max",
                            COUNT,
                            "The keys that a transaction may scan. One that only reads may"
                                    + " also scan the whole store.")
                    .or(WorkLimits.DEFAULT.transactionKeysMax())
                    .reloadable();
    public static final Setting<Integer> CONNECTIONS_MAX =
            row(
                            "limits.connections_max",
                            COUNT,
                            "Client connections; by default 10,000, or what fits a tenth of"
                                    + " the heap. A further one evicts one of the client that has"
                                    + " the most.")
                    .reloadable();
    public static final Setting<Long> STORE_BYTES_MAX =
            row(
                            "limits.store_bytes_max",
                            SIZE,
                            "The [quota](quota.md) for keys, values"
                                    + " and history. 0 means what fits the disk, at most 16 GiB.")
                    .or(0)
                    .etcd("quota-backend-bytes")
                    .reloadable();
    public static final Setting<Long> INDEX_BYTES_MAX =
            row(
                            "limits.index_bytes_max",
                            SIZE,
                            "The quota for the index. 0 means half of the heap's size beyond"
                                    + " 40 MiB.")
                    .or(0)
                    .reloadable();
    public static final Setting<Duration> WATCH_PROGRESS_INTERVAL =
            row(
                            "limits.watch_progress_interval_ms",
                            MILLIS,
                            "The interval between progress notifications of an idle watch"
                                    + " that wants them.")
                    .or(600_000)
                    .etcd("watch-progress-notify-interval")
                    .reloadable();

    // ---- Set by etcd's flags ----

    /// Keeps to etcd's body of `/health`, and starts with a certificate that others would reject.
    public static final Setting<Boolean> AS_ETCD = internal("as_etcd", FLAG).or(false);

    public static final Setting<Boolean> MONITORING_ONLY =
            internal("monitoring_only", FLAG).or(false).etcd("enable-grpc-gateway");
    public static final Setting<List<ListenUrl>> HTTP_ONLY_LISTEN =
            internal("http_only_urls", listOf(SOCKET)).or("").etcd("listen-client-http-urls");
    public static final Setting<String> DISCOVERY_SRV_NAME =
            internal("discovery_srv_name", TEXT).or("").etcd("discovery-srv-name");
    public static final Setting<Boolean> STRICT_RECONFIG_CHECK =
            internal("strict_reconfig_check", FLAG).or(true).etcd("strict-reconfig-check");

    public static final Setting<Long> LOG_RETENTION_ENTRIES =
            internal("log_retention_entries", SIZE).or(10_000).etcd("snapshot-catchup-entries");
    public static final Setting<Integer> LOG_DAYS =
            internal("rotated_log_days", integer(0, 100_000)).or(0);
    public static final Setting<Boolean> EXTENSIVE_METRICS =
            internal("extensive_metrics", FLAG).or(false).etcd("metrics");
    public static final Setting<Path> AUTO_TLS_DIR = internal("auto_tls_dir", PATH);
    public static final Setting<Integer> AUTO_TLS_DAYS =
            internal("auto_tls_days", integer(1, 1_000 * 365))
                    .or(365)
                    .etcd("self-signed-cert-validity");

    public static final Setting<Integer> BCRYPT_COST =
            internal("bcrypt_cost", integer(Passwords.COST_MIN, Passwords.COST_MAX))
                    .or(10)
                    .etcd("bcrypt-cost");
    public static final Setting<Boolean> COMMON_NAME_IS_USER =
            internal("common_name_is_user", FLAG).or(true);
    public static final Setting<Integer> CALLS_MAX =
            internal("calls_per_connection_max", COUNT)
                    .or(1_000_000)
                    .etcd("max-concurrent-streams")
                    .reloadable();
    public static final Setting<Duration> KEEPALIVE_INTERVAL =
            internal("keepalive_interval_ms", MILLIS)
                    .or(60_000)
                    .etcd("grpc-keepalive-interval")
                    .reloadable();
    public static final Setting<Duration> KEEPALIVE_TIMEOUT =
            internal("keepalive_timeout_ms", MILLIS)
                    .or(60_000)
                    .etcd("grpc-keepalive-timeout")
                    .reloadable();

    // ---- Lowered by tests, so that they reach a limit ----

    public static final Setting<Boolean> CHECK_CONTRACTS =
            internal("check_contracts", FLAG).or(false);

    public static final Setting<Double> CLOCK_DRIFT_MAX =
            internal("clock_drift_max", FRACTION.that(drift -> drift < 1, "less than 1")).or(0.01);
    public static final Setting<Boolean> TRANSFER_ON_SHUTDOWN =
            internal("transfer_on_shutdown", FLAG).or(true);
    public static final Setting<Long> LOG_RETENTION_BYTES =
            internal("log_retention_bytes", SIZE).or(64 << 20);
    public static final Setting<Integer> SEGMENT_BYTES =
            internal("log_segment_bytes", SEGMENT_SIZE).or(DataFiles.SEGMENT_BYTES);
    public static final Setting<Integer> IN_FLIGHT_MESSAGES_MAX =
            internal("in_flight_messages_max", COUNT).or(128);
    public static final Setting<Integer> CHUNK_BYTES =
            internal("transfer_chunk_bytes", integer(1, 2 << 20)).or(256 << 10);
    public static final Setting<Duration> CHUNK_TIMEOUT =
            internal("transfer_chunk_timeout_ms", MILLIS).or(1_000);
    public static final Setting<Long> CACHE_BYTES = internal("cache_bytes", SIZE);
    public static final Setting<Integer> FILE_BYTES =
            internal("file_bytes", integer(1, 1 << 30)).or(StoreOptions.DEFAULT.fileBytes());
    public static final Setting<Duration> SCRUB_INTERVAL =
            internal("scrub_interval_secs", SECONDS_OR_NEVER).or(86_400);
    public static final Setting<Integer> READS_MAX = internal("reads_max", COUNT).or(65_536);
    public static final Setting<Integer> WATCHES_MAX =
            internal("watches_per_connection_max", COUNT).or(200_000).reloadable();
    public static final Setting<Integer> HTTP_HEAD_BYTES_MAX =
            internal("http_head_bytes_max", COUNT).or(16 << 10).reloadable();
    public static final Setting<Duration> REQUEST_TIMEOUT =
            internal("request_timeout_ms", MILLIS).or(60_000).reloadable();
    public static final Setting<Duration> RESPONSE_TIMEOUT =
            internal("response_timeout_ms", MILLIS).or(60_000);

    static {
        for (var feature : FeatureList.all()) {
            feature.settings().forEach(Settings::add);
        }
    }

    private Settings() {}

    /// In the order of the table.
    public static List<Setting<?>> all() {
        return List.copyOf(ALL.values());
    }

    /// Those that are not internal.
    public static List<Setting<?>> documented() {
        return all().stream().filter(setting -> !setting.isInternal()).toList();
    }

    /// Null if there is no such key.
    public static @Nullable Setting<?> find(String key) {
        return ALL.get(key);
    }

    /// The setting that one of etcd's flags sets; null if there is none.
    public static @Nullable Setting<?> ofEtcdFlag(String flag) {
        return ALL.values().stream()
                .filter(setting -> flag.equals(setting.etcdFlag()))
                .findFirst()
                .orElse(null);
    }

    private static <T> Setting<T> add(Setting<T> setting) {
        if (ALL.put(setting.key(), setting) != null) {
            throw new IllegalStateException(setting + " is declared twice");
        }
        return setting;
    }

    private static <T> Setting<T> row(String key, SettingType<T> type, String text) {
        return add(new Setting<>(key, type, text));
    }

    private static <T> Setting<T> internal(String name, SettingType<T> type) {
        return add(Setting.internal(name, type));
    }

    private static SettingType<String> matching(String regex, String expected) {
        return TEXT.that(text -> text.matches(regex), expected);
    }

    private static <T> List<T> notEmpty(List<T> list) {
        if (list.isEmpty()) {
            throw new SettingType.Invalid("cannot be empty");
        }
        return list;
    }

    private static RestoreTarget restoreTarget(String text) {
        if (text.matches("\\d{1,18}")) {
            return new RestoreTarget.Revision(Long.parseLong(text));
        }
        try {
            return text.isEmpty()
                    ? new RestoreTarget.Latest()
                    : new RestoreTarget.Time(Instant.parse(text));
        } catch (DateTimeParseException _) {
            throw new SettingType.Invalid(
                    "a revision, or a time such as 2026-12-20T18:00:00Z", text);
        }
    }
}
