package io.balsa.cli.serve;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Translates the flags that say who may reach the data by HTTP.
///
/// By default etcd lets every page that an operator's browser opens read and write the store. Balsa
/// does so only when told to, and says that at startup.
final class EtcdWebAccess {
    private final EtcdFlags flags;
    private final Map<String, String> settings;
    private final List<String> notes;

    /// Consumes its flags from `flags`, and adds to `settings` and `notes`.
    EtcdWebAccess(EtcdFlags flags, Map<String, String> settings, List<String> notes) {
        this.flags = flags;
        this.settings = settings;
        this.notes = notes;
    }

    void translate() {
        if (!flags.takeSwitch("enable-grpc-gateway", true)) {
            // Balsa's own HTTP routes and its console would reach the data as well.
            settings.put("http.monitoring_only", "true");
        }
        var origins = take("cors").map(origin -> origin.replaceFirst("/$", "")).toList();
        if (origins.isEmpty()) {
            notes.add("unlike etcd, cross-origin requests are rejected; --cors='*' allows them");
        } else {
            settings.put("http.cors_origins", String.join(",", origins));
        }
        var hosts = take("host-whitelist").toList();
        if (hosts.isEmpty()) {
            notes.add(
                    "unlike etcd, plaintext HTTP requests for unknown public host names are"
                            + " rejected; --host-whitelist='*' allows them");
            return;
        }
        // What has a colon is an IPv6 address, which needs no entry.
        var names = hosts.stream().filter(host -> !host.contains(":")).toList();
        settings.put("http.allowed_hosts", String.join(",", names));
        if (!hosts.contains("*")) {
            notes.add(
                    "--host-whitelist: IP addresses, the members' names and private names are"
                            + " allowed too, because DNS rebinding cannot use them");
        }
    }

    private Stream<String> take(String flag) {
        return Stream.of(flags.take(flag, "").split(",", -1))
                .map(String::strip)
                .filter(each -> !each.isEmpty());
    }
}
