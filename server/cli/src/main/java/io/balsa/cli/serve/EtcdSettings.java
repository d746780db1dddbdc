package io.balsa.cli.serve;

import io.balsa.cli.serve.EtcdFlag.Copied;
import io.balsa.cli.serve.EtcdFlag.Ignored;
import io.balsa.cli.serve.EtcdFlag.Refused;
import io.balsa.cli.serve.EtcdFlag.Removed;
import io.balsa.cli.serve.EtcdFlag.Renamed;
import io.balsa.cli.serve.EtcdFlag.Translated;
import io.balsa.cli.serve.EtcdFlags.Given;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.config.Overrides;
import io.balsa.server.service.membership.Address;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Translates etcd's flags to the settings of a Balsa member.
///
/// The members of a new cluster derive their ids from the sort order of their names, which all of
/// them know.
final class EtcdSettings {
    private static final String PEER_URL = "http://localhost:2380";

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> places = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final EtcdFlags flags;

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

    /// Notes about the translation, for the log.
    List<String> notes() {
        return notes;
    }

    private void translate() {
        flags.rest().forEach(this::applyTable);
        var name = flags.take("name", "default");
        var directory = flags.take("data-dir", name + ".etcd");
        settings.put("node.data_dir", directory);
        var security = new EtcdSecurity(flags, settings, notes);
        security.restrictions();
        var own = flags.take("initial-advertise-peer-urls", PEER_URL);
        var cluster = cluster(flags.take("initial-cluster", name + "=" + own));
        members(name, Path.of(directory), cluster);
        var advertised = new ArrayList<>(cluster.values());
        advertised.add(EtcdUrls.parse("initial-advertise-peer-urls", own));
        security.peers(listenForPeers(own), advertised);
        security.clients(listenForClients(), Path.of(directory));
        put("http.health_details", "false");
        new EtcdWebAccess(flags, settings, notes).translate();
        new EtcdTelemetry(flags, settings, notes).translate();
        compaction();
        flags.rest().forEach(given -> notes.add(given.place() + " has no effect with these flags"));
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

    private void members(String name, Path directory, SortedMap<String, EtcdUrls> cluster) {
        var addresses = new TreeMap<String, Address>();
        cluster.forEach((member, urls) -> addresses.put(member, urls.addresses().getFirst()));
        var names = List.copyOf(addresses.keySet());
        if (!names.contains(name)) {
            throw CommandLineFailure.usage(
                    "--initial-cluster does not name this member, %s".formatted(name));
        }
        if (flags.take("initial-cluster-state", "new").equals("existing")
                && !Files.exists(directory)) {
            throw CommandLineFailure.usage(
                    """
                    a new member of an existing cluster needs the id that 'etcdctl member add' \
                    returned. Start it with: balsa serve --node-id ID --set cluster.join=true\
                    """);
        }
        var id = names.indexOf(name) + 1;
        settings.put("node.node_id", "" + id);
        settings.put("node.advertise_addr", "" + addresses.get(name));
        settings.put("cluster.expected_voters", "" + names.size());
        settings.put("cluster.bootstrap", id == 1 ? "true" : "false");
        var others = new ArrayList<String>();
        for (var other : names) {
            if (!other.equals(name)) {
                others.add((names.indexOf(other) + 1) + "=" + addresses.get(other));
            }
        }
        put("cluster.peers", String.join(",", others));
    }

    /// The URL of each member by its name.
    private static SortedMap<String, EtcdUrls> cluster(String list) {
        var cluster = new TreeMap<String, EtcdUrls>();
        for (var member : list.split(",", -1)) {
            var equals = member.indexOf('=');
            if (equals < 0) {
                throw CommandLineFailure.usage(
                        "--initial-cluster is a list such as a=http://10.0.0.1:2380,b=…, not "
                                + list);
            }
            var url = EtcdUrls.parse("initial-cluster", member.substring(equals + 1));
            var previous = cluster.put(member.substring(0, equals).strip(), url);
            if (previous != null) {
                throw CommandLineFailure.usage(
                        "--initial-cluster: a Balsa member has one peer address, not "
                                + previous.addresses().getFirst()
                                + " and another one");
            }
        }
        return cluster;
    }

    /// Returns the URLs that share the TLS flags for clients.
    private List<EtcdUrls> listenForClients() {
        var flag = "listen-client-urls";
        var clients =
                EtcdUrls.parse(flag, flags.take(flag, "http://localhost:2379"))
                        .advertisedFirst(flags.take("advertise-client-urls", ""));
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
