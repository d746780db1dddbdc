package io.balsa.cli.serve;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.serve.EtcdFlag.Copied;
import io.balsa.cli.serve.EtcdFlag.Ignored;
import io.balsa.cli.serve.EtcdFlag.Refused;
import io.balsa.cli.serve.EtcdFlag.Removed;
import io.balsa.cli.serve.EtcdFlag.Renamed;
import io.balsa.cli.serve.EtcdFlag.Translated;
import io.balsa.cli.serve.EtcdFlags.Given;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.config.Overrides;
import io.balsa.server.startup.StartException;
import io.balsa.server.startup.etcd.EtcdDataDirectory;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Translates etcd's flags to the settings of a Balsa member.
final class EtcdSettings {
    private static final String PEER_URL = "http://localhost:2380";

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> places = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final EtcdFlags flags;
    private @Nullable EtcdDataDirectory dataDirectory;

    private EtcdSettings(EtcdFlags flags) {
        this.flags = flags;
    }

    /// The settings for these flags.
    ///
    /// @throws CommandLineFailure if a flag is not supported; the message says what to do
    static EtcdSettings of(EtcdFlags flags) {
        var settings = new EtcdSettings(flags);
        settings.translate();
        return settings;
    }

    /// Values by the keys of Balsa's configuration.
    Map<String, String> values() {
        return settings;
    }

    /// The values, followed by Balsa's own variables for what etcd has no flag for. An invalid
    /// value is reported under the name of its flag.
    Overrides overrides(Map<String, String> environment) {
        // Short variables such as LOG_LEVEL mean nothing to etcd, so they are meant for others.
        var variables = new HashMap<>(environment);
        variables.keySet().removeIf(name -> !name.startsWith("BALSA_"));
        var overrides = Overrides.none().variables(variables);
        settings.forEach((key, value) ->
                overrides.option(places.getOrDefault(key, "etcd's flags"), key, value));
        return overrides;
    }

    EtcdDataDirectory directory() {
        return requireNonNull(dataDirectory);
    }

    /// Notes about the translation, for the log.
    List<String> notes() {
        return notes;
    }

    private void translate() {
        flags.rest().forEach(this::applyTable);
        var name = flags.take("name", "default");
        var dataDir = flags.take("data-dir", "");
        var directory = dataDir.isEmpty() ? name + ".etcd" : dataDir;
        useDirectory(Path.of(directory));
        new EtcdTokens(flags, settings, notes).translate();
        var own = flags.take("initial-advertise-peer-urls", PEER_URL);
        cluster(name, own);
        var advertised = EtcdUrls.parse("initial-advertise-peer-urls", own);
        var tls = new EtcdTls(flags, settings);
        tls.peers(listenForPeers(advertised.preferredByPeers()), List.of(advertised));
        tls.clients(listenForClients());
        if (settings.containsKey("tls.auto")) {
            // Where etcd has the certificate, because clients are given that path.
            put("tls.auto_dir", Path.of(directory, "fixtures", "client").toString());
        }
        put("http.health_details", "false");
        new EtcdWebAccess(flags, settings, notes).translate();
        new EtcdTelemetry(flags, settings, notes).translate();
        compaction();
        flags.rest().forEach(given -> notes.add(given.place() + " has no effect with these flags"));
    }

    /// Rejects a directory with data of etcd before anything is written to it.
    private void useDirectory(Path root) {
        var wal = settings.get("storage.log_dir");
        dataDirectory = new EtcdDataDirectory(root, wal == null ? null : Path.of(wal));
        try {
            dataDirectory.check();
        } catch (StartException foreign) {
            throw CommandLineFailure.failed(String.valueOf(foreign.getMessage()), foreign);
        }
        settings.put("node.data_dir", dataDirectory.data().toString());
    }

    /// Takes the value, unless the table leaves it to the code.
    private void applyTable(Given given) {
        switch (given.flag().treatment()) {
            case Translated _, Renamed _ -> {
                return;
            }
            case Copied setting -> copy(given, setting);
            case Ignored(var reason) -> notes.add(given.place() + " has no effect: " + reason);
            case Refused(var alternative) -> refuse(given, alternative);
            case Removed(var alternative) when given.isOnCommandLine() ->
                    refuse(given, alternative);
            case Removed(var alternative) -> {
                if (!given.isOff()) {
                    flags.warnings().add(given.place() + " has no effect: " + alternative);
                }
            }
        }
        var _ = flags.take(given.flag().name());
    }

    private void copy(Given given, Copied setting) {
        places.put(setting.key(), given.place());
        switch (given.flag().type()) {
            case SWITCH, TEXT, LIST, OBSOLETE -> put(setting.key(), given.value());
            case NUMBER, SIGNED -> copy(given, Long.parseLong(given.value()), setting);
            case DURATION ->
                    copy(given, Math.ceilDiv(Long.parseLong(given.value()), 1_000_000), setting);
        }
    }

    private void copy(Given given, long number, Copied setting) {
        if (number > setting.max()) {
            notes.add(
                    "%s is lowered to the maximum of %s, %d"
                            .formatted(given.place(), setting.key(), setting.max()));
        } else if (number < 0) {
            notes.add(
                    "%s is negative: %s keeps its default".formatted(given.place(), setting.key()));
        }
        put(setting.key(), number > 0 ? "" + Math.min(number, setting.max()) : null);
    }

    private static void refuse(Given given, String alternative) {
        if (!given.isOff()) {
            throw CommandLineFailure.usage(given.place() + ": not supported: " + alternative);
        }
    }

    private void put(String key, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            settings.put(key, value);
        }
    }

    /// The list is passed on unread, because it only counts if the data directory is empty.
    private void cluster(String name, String own) {
        settings.put("node.name", name.isEmpty() ? "default" : name);
        settings.put("node.advertise_urls", own);
        settings.put("autopilot.enabled", "false");
        settings.put("admin.self_join", "false");
        var list = flags.take("initial-cluster", "");
        var isDefault = list.isEmpty() || list.equals("default=" + PEER_URL);
        if (!isDefault) {
            settings.put("cluster.initial_members", list);
        } else if (!settings.containsKey("cluster.discovery_srv")) {
            var member = settings.get("node.name") + "=";
            settings.put("cluster.initial_members", member + own.replace(",", "," + member));
        }
        var state = flags.take("initial-cluster-state", "new");
        if (!state.matches("new|existing|")) {
            throw CommandLineFailure.usage(
                    "--initial-cluster-state must be new or existing, not '%s'".formatted(state));
        }
        settings.put("cluster.join", String.valueOf(state.equals("existing")));
    }

    /// Returns the URLs that share the TLS flags for clients.
    private List<EtcdUrls> listenForClients() {
        var flag = "listen-client-urls";
        var clients =
                EtcdUrls.parse(flag, flags.take(flag, "http://localhost:2379"))
                        .advertisedFirst(settings.getOrDefault("http.advertise_urls", ""));
        put("http.listen_urls", clients.toString());
        return List.of(
                clients,
                listenIfAny("listen-client-http-urls", "http.http_only_urls"),
                listenIfAny("listen-metrics-urls", "metrics.listen_urls"));
    }

    private EtcdUrls listenIfAny(String flag, String key) {
        var list = flags.take(flag, "");
        var urls = list.isEmpty() ? new EtcdUrls(flag, List.of()) : EtcdUrls.parse(flag, list);
        put(key, urls.toString());
        return urls;
    }

    /// The member connects to its peers with the scheme of the first URL.
    private EtcdUrls listenForPeers(String advertised) {
        var flag = "listen-peer-urls";
        var urls = EtcdUrls.parse(flag, flags.take(flag, PEER_URL)).advertisedFirst(advertised);
        put("node.listen_urls", urls.toString());
        return urls;
    }

    private void compaction() {
        var mode = flags.take("auto-compaction-mode", "");
        if (!mode.matches("|periodic|revision")) {
            throw CommandLineFailure.usage(
                    "--auto-compaction-mode must be periodic or revision, not '%s'"
                            .formatted(mode));
        }
        var retention = flags.take("auto-compaction-retention", "");
        if (retention.isEmpty()) {
            return;
        }
        if (mode.equals("revision")) {
            // As in etcd, a duration counts as that many revisions as it has nanoseconds.
            var revisions = Math.min(retentionNanos(retention, "ns"), EtcdFlagTable.SIZE_MAX);
            put("history.retention_revisions", revisions > 0 ? "" + revisions : null);
        } else {
            var seconds = Math.ceilDiv(retentionNanos(retention, "h"), 1_000_000_000);
            put("history.retention_secs", seconds > 0 ? "" + seconds : null);
        }
    }

    /// @param unit the unit of a plain number
    private static long retentionNanos(String retention, String unit) {
        try {
            var duration = retention.matches("\\d+") ? retention + unit : retention;
            return EtcdValueType.parseDuration(duration).toNanos();
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage(
                    "--auto-compaction-retention %s, or a number, not '%s'"
                            .formatted(invalid.getMessage(), retention));
        }
    }
}
