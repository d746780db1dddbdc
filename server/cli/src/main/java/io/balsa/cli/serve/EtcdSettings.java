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
import io.balsa.cli.terminal.OutputJson;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.startup.StartException;
import io.balsa.server.main.startup.etcd.EtcdDataDirectory;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Translates etcd's flags to the settings of a Balsa member.
final class EtcdSettings {
    private static final String PEER_URL = "http://localhost:2380";
    private static final String ROTATION = "log-rotation-config-json";
    private static final long ROTATION_MEBIBYTES = 100;
    private static final long ROTATION_MEBIBYTES_MAX = 1 << 20;

    private final Map<Setting<?>, Object> settings = new LinkedHashMap<>();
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

    /// The literal of each setting that the flags set.
    Map<Setting<?>, Object> values() {
        return settings;
    }

    /// The values, followed by Balsa's own variables for what etcd has no flag for. An invalid
    /// value is reported under the name of its flag.
    Overrides overrides(Map<String, String> environment) {
        // Short variables such as LOG_LEVEL mean nothing to etcd, so they are meant for others.
        var variables = new HashMap<>(environment);
        variables.keySet().removeIf(name -> !name.startsWith("BALSA_"));
        var overrides = Overrides.none().variables(variables);
        settings.forEach((setting, value) ->
                overrides.option(
                        places.getOrDefault(setting.etcdFlag(), "etcd's flags"), setting, value));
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
        var name = flags.takeText("name", "default");
        var dataDir = flags.takeText("data-dir", "");
        var directory = dataDir.isEmpty() ? name + ".etcd" : dataDir;
        useDirectory(Path.of(directory));
        tokens();
        var own = flags.takeText("initial-advertise-peer-urls", PEER_URL);
        cluster(name, own);
        var advertised = EtcdUrls.parse("initial-advertise-peer-urls", own);
        var tls = new EtcdTls(flags, settings);
        tls.peers(listenForPeers(advertised.preferredByPeers()), List.of(advertised));
        tls.clients(listenForClients());
        if (settings.containsKey(Settings.AUTO_TLS)) {
            // Where etcd has the certificate, because clients are given that path.
            put(Settings.AUTO_TLS_DIR, Path.of(directory, "fixtures", "client").toString());
        }
        put(Settings.AS_ETCD, true);
        webAccess();
        telemetry();
        compaction();
        flags.rest().forEach(given -> notes.add(given.place() + " has no effect with these flags"));
    }

    /// Rejects a directory with data of etcd before anything is written to it.
    private void useDirectory(Path root) {
        var wal = (String) settings.get(Settings.LOG_DIR);
        dataDirectory = new EtcdDataDirectory(root, wal == null ? null : Path.of(wal));
        try {
            dataDirectory.check();
        } catch (StartException foreign) {
            throw CommandLineFailure.failed(String.valueOf(foreign.getMessage()), foreign);
        }
        put(Settings.DATA_DIR, dataDirectory.data().toString());
    }

    /// Takes the value, unless the table leaves it to the code.
    private void applyTable(Given given) {
        places.put(given.flag().name(), given.place());
        switch (given.flag().treatment()) {
            case Translated _, Renamed _ -> {
                return;
            }
            case Copied _ -> copy(given, requireNonNull(Settings.ofEtcdFlag(given.flag().name())));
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

    private void copy(Given given, Setting<?> setting) {
        if (!(given.value() instanceof Long value)) {
            put(setting, given.value());
            return;
        }
        long number =
                given.flag().type() == EtcdValueType.DURATION
                        ? Math.ceilDiv(value, 1_000_000)
                        : value;
        if (number > setting.type().max()) {
            notes.add(
                    "%s is lowered to its maximum, %d"
                            .formatted(given.place(), setting.type().max()));
        } else if (number < 0) {
            notes.add("%s is negative, and keeps its default".formatted(given.place()));
        }
        putNumber(setting, number);
    }

    private static void refuse(Given given, String alternative) {
        if (!given.isOff()) {
            throw CommandLineFailure.usage(given.place() + ": not supported: " + alternative);
        }
    }

    /// Leaves the default if `literal` is null or empty. Returns whether it has set the setting.
    private boolean put(Setting<?> setting, @Nullable Object literal) {
        if (literal == null || literal.equals("") || literal.equals(List.of())) {
            return false;
        }
        settings.put(setting, literal);
        return true;
    }

    /// Leaves the default unless `number` is positive.
    private void putNumber(Setting<?> setting, long number) {
        put(setting, number > 0 ? Math.min(number, setting.type().max()) : null);
    }

    /// The list is passed on unread, because it only counts if the data directory is empty.
    private void cluster(String name, String own) {
        put(Settings.NAME, name.isEmpty() ? "default" : name);
        put(Settings.PEER_ADVERTISE, own);
        Optional.ofNullable(Settings.find("autopilot.enabled")).ifPresent(key -> put(key, false));
        put(Settings.SELF_JOIN, false);
        var list = flags.takeText("initial-cluster", "");
        var isDefault = list.isEmpty() || list.equals("default=" + PEER_URL);
        if (!isDefault) {
            put(Settings.INITIAL_MEMBERS, list);
        } else if (!settings.containsKey(Settings.DISCOVERY_SRV)) {
            var member = settings.get(Settings.NAME) + "=";
            put(Settings.INITIAL_MEMBERS, member + own.replace(",", "," + member));
        }
        var state = flags.takeText("initial-cluster-state", "new");
        if (!state.matches("new|existing|")) {
            throw CommandLineFailure.usage(
                    "--initial-cluster-state must be new or existing, not '%s'".formatted(state));
        }
        put(Settings.JOIN, state.equals("existing"));
    }

    /// Returns the URLs that share the TLS flags for clients.
    private List<EtcdUrls> listenForClients() {
        var flag = "listen-client-urls";
        var clients =
                EtcdUrls.parse(flag, flags.takeText(flag, "http://localhost:2379"))
                        .advertisedFirst(
                                (String) settings.getOrDefault(Settings.CLIENT_ADVERTISE, ""));
        put(Settings.CLIENT_LISTEN, clients.urls());
        return List.of(
                clients,
                listenIfAny(Settings.HTTP_ONLY_LISTEN),
                listenIfAny(Settings.METRICS_LISTEN));
    }

    private EtcdUrls listenIfAny(Setting<?> key) {
        var flag = requireNonNull(key.etcdFlag());
        var list = flags.takeText(flag, "");
        var urls = list.isEmpty() ? new EtcdUrls(flag, List.of()) : EtcdUrls.parse(flag, list);
        put(key, urls.urls());
        return urls;
    }

    /// The member connects to its peers with the scheme of the first URL.
    private EtcdUrls listenForPeers(String advertised) {
        var flag = "listen-peer-urls";
        var urls = EtcdUrls.parse(flag, flags.takeText(flag, PEER_URL)).advertisedFirst(advertised);
        put(Settings.PEER_LISTEN, urls.urls());
        return urls;
    }

    private void compaction() {
        var mode = flags.takeText("auto-compaction-mode", "");
        if (!mode.matches("|periodic|revision")) {
            throw CommandLineFailure.usage(
                    "--auto-compaction-mode must be periodic or revision, not '%s'"
                            .formatted(mode));
        }
        var retention = flags.takeText("auto-compaction-retention", "");
        if (retention.isEmpty()) {
            return;
        }
        if (mode.equals("revision")) {
            // As in etcd, a duration counts as that many revisions as it has nanoseconds.
            putNumber(Settings.HISTORY_REVISIONS, retentionNanos(retention, "ns"));
        } else {
            var seconds = Math.ceilDiv(retentionNanos(retention, "h"), 1_000_000_000);
            putNumber(Settings.HISTORY_TIME, seconds);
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

    // ---- Tokens ----

    private void tokens() {
        putNumber(Settings.BCRYPT_COST, flags.takeNumber("bcrypt-cost", 0));
        var parts = List.of(flags.takeText("auth-token", "simple").split(",", -1));
        var options = tokenOptions(parts.subList(1, parts.size()));
        switch (parts.getFirst()) {
            case "simple" -> putNumber(Settings.TOKEN_TTL, flags.takeNumber("auth-token-ttl", 0));
            case "jwt" -> jwt(options);
            case "" -> {
                notes.add("--auth-token is empty: unlike in etcd, users can log in and get tokens");
                putNumber(Settings.TOKEN_TTL, flags.takeNumber("auth-token-ttl", 0));
            }
            default ->
                    throw invalidToken(
                            "use simple, or jwt,priv-key=FILE,sign-method=METHOD, not "
                                    + parts.getFirst());
        }
        options.keySet().forEach(name -> notes.add("--auth-token: " + name + " has no effect"));
    }

    private static Map<String, String> tokenOptions(List<String> given) {
        var options = new LinkedHashMap<String, String>();
        for (var option : given) {
            var sides = option.split("=", -1);
            if (sides.length != 2 || options.put(sides[0], sides[1]) != null) {
                throw invalidToken("each option must be NAME=VALUE, and given once: " + option);
            }
        }
        return options;
    }

    /// Removes the options that it knows.
    private void jwt(Map<String, String> options) {

        if (!put(Settings.TOKEN_KIND, options.remove("sign-method"))
                || "simple".equalsIgnoreCase("" + settings.get(Settings.TOKEN_KIND))) {
            throw invalidToken("jwt needs a sign-method, such as RS256");
        }
        put(Settings.JWT_PRIVATE_KEY_FILE, options.remove("priv-key"));
        put(Settings.JWT_PUBLIC_KEY_FILE, options.remove("pub-key"));
        var ttl = options.remove("ttl");
        if (ttl != null && !ttl.isEmpty()) {
            try {
                var millis = EtcdValueType.parseDuration(ttl).toMillis();
                put(Settings.TOKEN_TTL, Math.ceilDiv(millis, 1_000));
            } catch (IllegalArgumentException _) {
                throw invalidToken("ttl must be a duration, such as 10m, not " + ttl);
            }
        }
    }

    private static CommandLineFailure invalidToken(String problem) {
        return CommandLineFailure.usage("--auth-token: " + problem);
    }

    // ---- Browsers ----

    /// By default etcd lets every page that an operator's browser opens read and write the store.
    /// Balsa does so only when told to, and says that at startup.
    private void webAccess() {
        if (!flags.takeSwitch("enable-grpc-gateway", true)) {
            // Balsa's own HTTP routes and its console would reach the data as well.
            put(Settings.MONITORING_ONLY, true);
        }
        var origins = take("cors").map(origin -> origin.replaceFirst("/$", "")).toList();
        if (origins.isEmpty()) {
            notes.add("unlike etcd, cross-origin requests are rejected; --cors='*' allows them");
        } else {
            put(Settings.CORS_ORIGINS, origins);
        }
        var hosts = take("host-whitelist").toList();
        if (hosts.isEmpty()) {
            notes.add(
                    "unlike etcd, plaintext requests of web pages for unknown public host names are"
                            + " rejected; --host-whitelist='*' allows them");
            return;
        }
        // What has a colon is an IPv6 address, which needs no entry.
        var names = hosts.stream().filter(host -> !host.contains(":")).toList();
        put(Settings.HTTP_HOSTS, names);
        if (!hosts.contains("*")) {
            notes.add(
                    "--host-whitelist: IP addresses, the members' names, private names"
                            + " and POSTs without an Origin are allowed too, because DNS rebinding"
                            + " cannot use them");
        }
    }

    private Stream<String> take(String flag) {
        return SettingType.split(flags.takeText(flag, "")).stream();
    }

    // ---- Logs, metrics and traces ----

    private void telemetry() {
        logLevel();
        logFormat();
        logOutputs();
        if (flags.takeText("metrics", "basic").equals("extensive")) {
            put(Settings.EXTENSIVE_METRICS, true);
        }
        if (flags.takeSwitch("enable-log-rotation", false)) {
            logRotation();
        }
        if (flags.takeSwitch("enable-distributed-tracing", false)) {
            tracing();
        }
    }

    private void logLevel() {
        var given = flags.takeText("log-level", "").toLowerCase(Locale.ROOT);
        var level =
                switch (given) {
                    case "", "debug", "info", "warn", "error" -> given;
                    case "warning" -> "warn";
                    case "dpanic", "panic", "fatal" -> "error";
                    default ->
                            throw CommandLineFailure.usage(
                                    "--log-level must be debug, info, warn, error, panic or fatal,"
                                            + " not '%s'".formatted(given));
                };
        if (flags.takeSwitch("debug", false)) {
            put(Settings.LOG_LEVEL, "debug");
        } else if (!level.isEmpty()) {
            put(Settings.LOG_LEVEL, level);
        }
    }

    private void logFormat() {
        var format = flags.takeText("log-format", "");
        switch (format) {
            case "" -> {}
            case "json" -> put(Settings.LOG_FORMAT, "json");
            case "console" -> put(Settings.LOG_FORMAT, "text");
            default ->
                    throw CommandLineFailure.usage(
                            "--log-format must be json or console, not '%s'".formatted(format));
        }
    }

    /// systemd writes a service's stderr to the journal.
    private void logOutputs() {
        put(
                Settings.LOG_OUTPUTS,
                take("log-outputs")
                        .map(each -> each.matches("default|systemd/journal") ? "stderr" : each)
                        .toList());
    }

    private void logRotation() {
        try {
            // Go matches keys regardless of case.
            var config = OutputJson.parse(flags.takeText(ROTATION, "{}").toLowerCase(Locale.ROOT));
            var size = Math.min(rotationLimit(config, "maxsize"), ROTATION_MEBIBYTES_MAX);
            put(Settings.LOG_FILE_BYTES, (size > 0 ? size : ROTATION_MEBIBYTES) << 20);
            put(Settings.LOG_DAYS, rotationLimit(config, "maxage"));
            put(Settings.LOG_FILES, rotationLimit(config, "maxbackups"));
            if (config.path("compress").asBoolean()) {
                notes.add("--%s: rotated files are not compressed".formatted(ROTATION));
            }
        } catch (JacksonException invalid) {
            throw CommandLineFailure.usage(
                    "--%s is not valid JSON: %s".formatted(ROTATION, invalid.getOriginalMessage()));
        }
    }

    private static long rotationLimit(JsonNode config, String key) {
        var value = config.path(key);
        if (config.hasNonNull(key) && !value.canConvertToLong()) {
            throw CommandLineFailure.usage(
                    "%s in --%s must be an integer, not %s".formatted(key, ROTATION, value));
        }
        return value.asLong(0);
    }

    private void tracing() {
        var address = flags.takeText("distributed-tracing-address", "localhost:4317");
        var perMillion = flags.takeNumber("distributed-tracing-sampling-rate", 0);

        put(ofTracing("tracing.endpoint"), "http://" + address);
        put(ofTracing("tracing.sample_ratio"), perMillion / 1e6);
        put(
                ofTracing("internal.tracing_service_name"),
                flags.takeText("distributed-tracing-service-name", "etcd"));
    }

    private static Setting<?> ofTracing(String key) {
        var setting = Settings.find(key);
        if (setting == null) {
            throw CommandLineFailure.usage("this build of Balsa has no tracing");
        }
        return setting;
    }

    /// The URLs in one of etcd's flags.
    ///
    /// @param urls without duplicates
    record EtcdUrls(String flag, List<ListenUrl> urls) {
        /// @param list URLs, separated by commas
        /// @throws CommandLineFailure if one is invalid
        static EtcdUrls parse(String flag, String list) {
            try {
                var urls = Stream.of(list.split(",", -1)).map(String::strip).map(ListenUrl::parse);
                return new EtcdUrls(flag, urls.distinct().toList());
            } catch (IllegalArgumentException invalid) {
                throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
            }
        }

        /// Whether any of the URLs has TLS.
        boolean isTls() {
            return urls.stream().anyMatch(ListenUrl::isTls);
        }

        /// Of a member's advertised peer URLs, the one that the others connect to.
        ///
        /// @throws CommandLineFailure if they are not peer URLs
        String preferredByPeers() {
            try {
                return new PeerUrls(urls.stream().map(ListenUrl::toString).toList()).preferred();
            } catch (IllegalArgumentException invalid) {
                throw CommandLineFailure.usage("--%s: %s".formatted(flag, invalid.getMessage()));
            }
        }

        /// The same URLs, starting with the one that others are most likely to use.
        ///
        /// @param advertised the advertised URLs, separated by commas
        EtcdUrls advertisedFirst(String advertised) {
            var order =
                    Comparator.<ListenUrl, Boolean>comparing(
                                    url -> !advertised.contains(url.toString()))
                            .thenComparing(url -> !advertised.contains(url.scheme() + "://"))
                            .thenComparing(EtcdUrls::isLocal);
            return new EtcdUrls(flag, urls.stream().sorted(order).toList());
        }

        /// Decides by the text alone, without a DNS lookup.
        private static boolean isLocal(ListenUrl url) {
            return url.isUnix() || url.address().host().matches("localhost|::1|127(\\.\\d+){3}");
        }
    }
}
