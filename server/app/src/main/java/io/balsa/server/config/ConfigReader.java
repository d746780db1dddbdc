package io.balsa.server.config;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.model.MemberId;
import io.balsa.server.config.ServerConfig.Http;
import io.balsa.server.config.ServerConfig.Metrics;
import io.balsa.server.config.ServerConfig.Node;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.console.ConsoleMode;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.membership.PeerUrls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Creates a [ServerConfig] from a TOML file and its [Overrides].
public final class ConfigReader {
    private static final int PORT_MAX = 65_535;

    /// A web origin, as browsers send it.
    private static final Pattern ORIGIN = Pattern.compile("\\*|https?://[^/,\\s]+");

    private static final Pattern HOST = Pattern.compile("\\*|(\\*\\.)?[a-z0-9_.-]+");

    private static final Address PEER_PORT = new Address("127.0.0.1", 2380);
    private static final Address CLIENT_PORT = new Address("127.0.0.1", 2379);

    private final Settings settings;
    private final ListenerConfigReader listeners;

    private ConfigReader(Settings settings) {
        this.settings = settings;
        this.listeners = new ListenerConfigReader(settings);
    }

    /// A configuration, and the source of each of its values.
    ///
    /// @param settings all keys that exist
    public record Reading(ServerConfig config, List<EffectiveSetting> settings) {
        public Reading {
            settings = List.copyOf(settings);
        }
    }

    /// Reads `file`, or uses the defaults if it is null.
    ///
    /// @throws ConfigException listing all errors
    public static Reading read(@Nullable Path file, Overrides overrides) throws ConfigException {
        if (file == null) {
            return new ConfigReader(new Settings(TomlFile.NONE, overrides)).reading();
        }
        String text;
        try {
            text = Files.readString(file);
        } catch (CharacterCodingException _) {
            var why = "not a TOML file: invalid UTF-8";
            throw new ConfigException(List.of(new ConfigProblem(file.toString(), why)));
        } catch (NoSuchFileException _) {
            var why =
                    "does not exist; create it with 'balsa config example', or"
                            + " specify another file";
            throw new ConfigException(List.of(new ConfigProblem(file.toString(), why)));
        } catch (AccessDeniedException _) {
            var why = "permission denied; make it readable by the user that runs this process";
            throw new ConfigException(List.of(new ConfigProblem(file.toString(), why)));
        } catch (IOException unreadable) {
            var why =
                    "cannot be read (%s); specify another file".formatted(unreadable.getMessage());
            throw new ConfigException(List.of(new ConfigProblem(file.toString(), why)));
        }
        return read(file.toString(), text, overrides);
    }

    /// Reads `text`.
    ///
    /// @param name its name in messages
    public static Reading read(String name, String text, Overrides overrides)
            throws ConfigException {
        return new ConfigReader(new Settings(TomlFile.parse(name, text), overrides)).reading();
    }

    /// Reads `text`, with overrides by key.
    public static ServerConfig parse(String name, String text, Map<String, String> overrides)
            throws ConfigException {
        return read(name, text, Overrides.of(overrides)).config;
    }

    /// The defaults, with `overrides`.
    public static ServerConfig withoutFile(Map<String, String> overrides) throws ConfigException {
        return read(null, Overrides.of(overrides)).config;
    }

    private Reading reading() throws ConfigException {
        var identity = new IdentityConfigReader(settings);
        var advertised = identity.advertised();
        var node = node(advertised);
        var http = http(node);
        var console = settings.choice("console.mode", ConsoleMode.ON);
        var raft = new RaftConfigReader(settings).raft();
        var cluster = identity.cluster(node);
        var autopilot = AutopilotConfigReader.read(settings, cluster.discovery() != null);
        var snapshots = new SnapshotConfigReader(settings);
        var storage = new StorageConfigReader(settings).storage();
        var metrics =
                new Metrics(
                        settings.flag("metrics.enabled", true),
                        settings.flag("metrics.extensive", false));
        var security = new SecurityConfigReader(settings).security(node.dataDirectory());
        var config =
                new ServerConfig(
                        node,
                        advertised,
                        http,
                        listeners.listeners(node, http, security, metrics.enabled()),
                        console,
                        raft,
                        cluster,
                        autopilot,
                        snapshots.snapshots(),
                        new HistoryConfigReader(settings).retention(),
                        new BackupConfigReader(settings).backup(),
                        new BackupConfigReader(settings).restore(cluster.discovery()),
                        new LimitConfigReader(settings).limits(security.clients() != null),
                        new LoggingConfigReader(settings).logging(),
                        metrics,
                        security,
                        new TracingConfigReader(settings).tracing(),
                        storage);
        return new Reading(config, settings.finish());
    }

    private Node node(MemberAttributes attributes) {
        var idBounds = new Bounds(1, Long.MAX_VALUE, "node_id must be greater than 0");
        var id = settings.number("node.node_id", 1, idBounds);
        var simple = settings.address("node.listen_addr", PEER_PORT, "listen_addr cannot be empty");
        var listen = listeners.peerAddress(simple);
        var urls = attributes.peerUrls();
        var usual = urls.isEmpty() ? listen : new PeerUrls(urls).address();
        var advertised =
                settings.address("node.advertise_addr", usual, "advertise_addr cannot be empty");
        var name = attributes.name().isEmpty() ? "node_" + id : attributes.name();
        return new Node(MemberId.of(id), listen, advertised, dataDirectory(name));
    }

    private Path dataDirectory(String name) {
        var key = "node.data_dir";
        var defaults = "./data/" + name;
        var directory = settings.text(key, defaults);
        if (directory.isBlank()) {
            settings.addError(key, "data_dir cannot be empty");
            return Path.of(defaults);
        }
        try {
            return Path.of(directory);
        } catch (InvalidPathException invalid) {
            settings.addError(key, "data_dir is not a valid path: " + invalid.getMessage());
            return Path.of(defaults);
        }
    }

    private Http http(Node node) {
        var enabled = settings.flag("http.enabled", true);
        var listen = listeners.clientAddress(clientAddress(enabled));
        if (listen.port() != 0 && listen.equals(node.listen())) {
            settings.addError(
                    "http.listen_addr",
                    "http.listen_addr must differ from node.listen_addr: clients and"
                            + " peers use separate ports");
        }
        return new Http(
                enabled,
                listen,
                corsOrigins(),
                allowedHosts(),
                settings.flag("http.health_details", true),
                settings.flag("http.monitoring_only", false));
    }

    private Set<String> allowedHosts() {
        var key = "http.allowed_hosts";
        var hosts = new TreeSet<String>();
        for (var given : settings.text(key, "").split(",", -1)) {
            var host = given.strip().toLowerCase(Locale.ROOT);
            if (HOST.matcher(host).matches()) {
                hosts.add(host);
            } else if (!host.isEmpty()) {
                settings.addError(
                        key,
                        ("%s must list host names without a port, such as etcd.example.com"
                                        + " or *.example.com, or *, not \"%s\"")
                                .formatted(key, host));
            }
        }
        return hosts;
    }

    private Set<String> corsOrigins() {
        var key = "http.cors_origins";
        var origins = new TreeSet<String>();
        for (var origin : settings.text(key, "").split(",", -1)) {
            if (ORIGIN.matcher(origin.strip()).matches()) {
                origins.add(origin.strip());
            } else if (!origin.isBlank()) {
                settings.addError(
                        key,
                        "%s must list origins such as https://example.com, or *, not \"%s\""
                                .formatted(key, origin.strip()));
            }
        }
        return origins;
    }

    /// Two keys set the port. The source with the higher precedence wins.
    private Address clientAddress(boolean enabled) {
        var zero = "HTTP port cannot be 0 when HTTP is enabled";
        var bounds = new Bounds(enabled ? 1 : 0, PORT_MAX, zero);
        var port = (int) settings.number("http.port", CLIENT_PORT.port(), bounds);
        var listen =
                settings.address(
                        "http.listen_addr",
                        CLIENT_PORT.withPort(port),
                        "http.listen_addr cannot be empty");
        var closer = settings.layer("http.port").compareTo(settings.layer("http.listen_addr"));
        if (closer == 0 && settings.has("http.port") && listen.port() != port) {
            settings.addError(
                    "http.port",
                    "http.port is %d, but http.listen_addr is %s: set only one of them"
                            .formatted(port, listen));
        }
        var address = closer > 0 ? listen.withPort(port) : listen;
        var decisive = closer > 0 ? "http.port" : "http.listen_addr";
        settings.recordValue("http.port", Integer.toString(address.port()), decisive);
        settings.recordValue("http.listen_addr", "\"%s\"".formatted(address), decisive);
        return address;
    }
}
