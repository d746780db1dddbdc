package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.service.membership.Address;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Translates etcd's security flags. None is ignored silently.
///
/// As in etcd, the scheme of a URL decides whether it has TLS.
final class EtcdSecurity {
    private static final String VERSIONS = "TLS 1.2 and 1.3 are always both accepted";

    /// A flag for which Balsa has no setting.
    ///
    /// @param isMet whether Balsa is at least as strict as the given value
    private record Fixed(String flag, Predicate<String> isMet, String reason) {}

    private static final List<Fixed> FIXED =
            List.of(
                    new Fixed("tls-min-version", "TLS1.2"::equals, VERSIONS),
                    new Fixed("tls-max-version", "TLS1.3"::equals, VERSIONS),
                    new Fixed(
                            "auth-token",
                            "simple"::equals,
                            "tokens are signed with a key that the cluster creates"),
                    new Fixed(
                            "auth-token-ttl",
                            ttl -> ttl.matches("\\d{1,18}") && Long.parseLong(ttl) >= 300,
                            "tokens expire after 300 seconds"));

    private final EtcdFlags flags;
    private final Map<String, String> settings;
    private final List<String> notes;

    /// Consumes its flags from `flags`, and adds to `settings` and `notes`.
    EtcdSecurity(EtcdFlags flags, Map<String, String> settings, List<String> notes) {
        this.flags = flags;
        this.settings = settings;
        this.notes = notes;
    }

    /// The flags that do not belong to a port's certificates.
    void restrictions() {
        for (var fixed : FIXED) {
            var value = flags.take(fixed.flag, "");
            if (value.isEmpty()) {
                continue;
            }
            if (!fixed.isMet.test(value)) {
                throw CommandLineFailure.usage(
                        "--%s: not supported as given: %s".formatted(fixed.flag, fixed.reason));
            }
            notes.add("--%s has no effect: %s".formatted(fixed.flag, fixed.reason));
        }
    }

    /// TLS on the client port.
    ///
    /// @param listen the URLs for clients and metrics
    /// @param directory the data directory
    void clients(List<EtcdUrls> listen, Path directory) {
        var hasCertificate = copy("cert-file", "tls.cert_file");
        var hasKey = copy("key-file", "tls.key_file");
        var hasAuthorities = copy("trusted-ca-file", "tls.trusted_ca_file");
        var authenticates = flags.takeSwitch("client-cert-auth", false);
        var isAutomatic = flags.takeSwitch("auto-tls", false);
        var urls = listen.stream().filter(EtcdUrls::isTls).findFirst().orElse(listen.getFirst());
        if (!urls.isTls()) {
            if (hasCertificate || hasKey || hasAuthorities || authenticates || isAutomatic) {
                dropTls(urls, "tls.");
            }
            return;
        }
        if (!hasCertificate && (hasKey || !isAutomatic)) {
            throw tlsNeeds(urls, "--cert-file and --key-file, or --auto-tls");
        }
        // As in etcd, a CA alone requires client certificates, but does not map their common name
        // to a user.
        if (hasAuthorities || authenticates) {
            settings.put("tls.client_cert_auth", "true");
            settings.put("tls.common_name_is_user", String.valueOf(authenticates));
        }
        if (!hasCertificate) {
            createCertificate(urls, directory);
        } else if (isAutomatic) {
            notes.add("--auto-tls has no effect, because --cert-file is set");
        }
    }

    /// TLS between members. It is always mutual, which is what `--peer-client-cert-auth` demands.
    ///
    /// @param advertised the URLs at which members connect to each other
    void peers(EtcdUrls urls, List<EtcdUrls> advertised) {
        if (flags.takeSwitch("peer-auto-tls", false)) {
            throw CommandLineFailure.usage(
                    "--peer-auto-tls: not supported: members always verify each other. Use"
                            + " --peer-cert-file, --peer-key-file and --peer-trusted-ca-file");
        }
        var hasCertificate = copy("peer-cert-file", "peer_tls.cert_file");
        var hasKey = copy("peer-key-file", "peer_tls.key_file");
        var hasAuthorities = copy("peer-trusted-ca-file", "peer_tls.trusted_ca_file");
        var authenticates = flags.takeSwitch("peer-client-cert-auth", false);
        if (!urls.isTls() && (hasCertificate || hasKey || hasAuthorities || authenticates)) {
            dropTls(urls, "peer_tls.");
        }
        for (var each : Stream.concat(Stream.of(urls), advertised.stream()).toList()) {
            if (each.isTls() && !hasCertificate) {
                throw tlsNeeds(
                        each, "--peer-cert-file, --peer-key-file and --peer-trusted-ca-file");
            }
            if (each.isTls() && !urls.isTls()) {
                throw tlsNeeds(each, "https:// in --listen-peer-urls too");
            }
        }
    }

    private void dropTls(EtcdUrls urls, String section) {
        settings.keySet().removeIf(key -> key.startsWith(section));
        var warning = "PLAINTEXT: --%s has no https:// URL, so its TLS flags have no effect";
        flags.warnings().add(warning.formatted(urls.flag()));
    }

    private static CommandLineFailure tlsNeeds(EtcdUrls urls, String needed) {
        return CommandLineFailure.usage(
                "--%s has https://, which needs %s".formatted(urls.flag(), needed));
    }

    /// Returns whether the flag has a value.
    private boolean copy(String flag, String key) {
        var value = flags.take(flag, "");
        if (!value.isEmpty()) {
            settings.put(key, value);
        }
        return !value.isEmpty();
    }

    private void createCertificate(EtcdUrls urls, Path directory) {
        var listening = urls.tcpAddresses().stream().filter(each -> !each.isWildcard());
        var hosts =
                Stream.concat(Stream.of("localhost", "127.0.0.1"), listening.map(Address::host))
                        .distinct()
                        .toList();
        // Next to the data directory, not in it, because the member owns that exclusively.
        var files = directory.resolveSibling(directory.getFileName() + "-tls");
        var own = SelfSignedCertificate.in(files, hosts);
        settings.put("tls.cert_file", own.certificate().toString());
        settings.put("tls.key_file", own.key().toString());
        notes.add("--auto-tls: clients that verify certificates must trust " + own.certificate());
    }
}
