package io.balsa.cli.serve;

import io.balsa.cli.serve.EtcdSettings.EtcdUrls;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.server.main.config.Settings;
import io.balsa.server.setting.Setting;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Translates etcd's TLS flags.
///
/// As in etcd, the scheme of a URL decides whether it has TLS, and some flags have no effect
/// without others. etcd is silent about that. Here, each restriction that is dropped is a warning.
final class EtcdTls {
    /// Where Go looks for the system's CAs, which etcd trusts if it is given none.
    private static final List<String> SYSTEM_AUTHORITIES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/ssl/cert.pem");

    /// Go knows their names, but does not let them be configured.
    private static final String SUITES_OF_TLS_1_3 =
            "TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)";

    /// Go still has them, and the JDK has disabled them.
    private static final String OBSOLETE_SUITES =
            "TLS_RSA_WITH_AES_(128_CBC_SHA|128_CBC_SHA256|256_CBC_SHA|128_GCM_SHA256"
                    + "|256_GCM_SHA384)|TLS_(ECDHE_)?(RSA|ECDSA)_WITH_(RC4_128|3DES_EDE_CBC)_SHA";

    private final EtcdFlags flags;
    private final Map<Setting<?>, Object> settings;

    /// The settings that both ports share, once one of them has TLS.
    private final Map<Setting<?>, Object> shared = new LinkedHashMap<>();

    /// Consumes its flags from `flags`, and adds to `settings`.
    EtcdTls(EtcdFlags flags, Map<Setting<?>, Object> settings) {
        this.flags = flags;
        this.settings = settings;
        var min = version("tls-min-version", "1.2");
        var max = version("tls-max-version", "1.3");
        if (min.compareTo(max) > 0) {
            throw CommandLineFailure.usage("--tls-min-version is above --tls-max-version");
        }
        shared.put(Settings.TLS_VERSIONS, List.of(min, max));
        var suites = flags.takeText("cipher-suites", "");
        if (!suites.isEmpty()) {
            cipherSuites(suites, min, max);
        }
    }

    private String version(String flag, String defaultValue) {
        var value = flags.takeText(flag, "");
        if (!value.matches("|TLS1\\.[23]")) {
            throw CommandLineFailure.usage(
                    "--%s must be TLS1.2 or TLS1.3, not '%s'".formatted(flag, value));
        }
        return value.isEmpty() ? defaultValue : value.substring("TLS".length());
    }

    private void cipherSuites(String list, String min, String max) {
        if (min.equals("1.3")) {
            throw CommandLineFailure.usage(
                    "--cipher-suites cannot be configured when only TLS 1.3 is enabled: remove it");
        }
        var usable = new ArrayList<String>();
        for (var item : list.split(",", -1)) {
            var suite = item.strip();
            if (suite.matches(OBSOLETE_SUITES)) {
                flags.warnings()
                        .add("--cipher-suites: %s is insecure and stays off".formatted(suite));
            } else if (!suite.matches(SUITES_OF_TLS_1_3)) {
                usable.add(suite.endsWith("_POLY1305") ? suite + "_SHA256" : suite);
            }
        }
        if (!usable.isEmpty()) {
            shared.put(Settings.CIPHER_SUITES, usable);
        } else if (max.equals("1.3")) {
            shared.put(Settings.TLS_VERSIONS, List.of("1.3")); // TLS 1.2 is left without a suite.
        } else {
            throw CommandLineFailure.usage(
                    "--cipher-suites has no suite for TLS 1.2: add one such as"
                            + " TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
        }
    }

    /// TLS on the client port.
    ///
    /// @param listen the URLs for clients and metrics
    void clients(List<EtcdUrls> listen) {
        var port = new Port(Settings.CA_FILE);
        var hasCertificate = port.copy(Settings.CERT_FILE);
        var hasKey = port.copy(Settings.KEY_FILE);
        var hasAuthorities = port.copy(Settings.CA_FILE);
        port.copy(Settings.CRL_FILE);
        port.copy(Settings.ALLOWED_NAMES);
        port.copy(Settings.ALLOWED_HOSTS);
        var authenticates = port.takeSwitch("client-cert-auth");
        var isAuto = port.takeAuto("auto-tls", hasCertificate || hasKey);
        var urls = listen.stream().filter(EtcdUrls::isTls).findFirst().orElse(listen.getFirst());
        if (!urls.isTls()) {
            port.warnOfPlaintext(urls);
            return;
        }
        if (!hasCertificate && !isAuto) {
            throw tlsNeeds(urls, "--cert-file and --key-file, or --auto-tls");
        }
        if (hasAuthorities || (authenticates && !isAuto)) {
            requireClientCertificates(port, hasAuthorities, authenticates);
        } else {
            port.dropRestrictions("clients are asked for no certificate without --trusted-ca-file");
        }
        if (isAuto) {
            generateCertificate(port, hasAuthorities);
        }
        port.enable();
    }

    /// As in etcd, a CA alone requires client certificates, but does not map their common name to a
    /// user.
    private static void requireClientCertificates(
            Port port, boolean hasAuthorities, boolean authenticates) {
        port.put(Settings.CLIENT_CERT_AUTH, true);
        port.put(Settings.COMMON_NAME_IS_USER, authenticates);
        if (!hasAuthorities) {
            port.trustSystem();
        }
    }

    private void generateCertificate(Port port, boolean hasAuthorities) {
        port.put(Settings.AUTO_TLS, true);
        var years = flags.takeNumber("self-signed-cert-validity", 1);
        port.put(Settings.AUTO_TLS_DAYS, Math.clamp(years, 1, 1_000) * 365L);
        if (hasAuthorities) {
            flags.warnings()
                    .add(
                            "--trusted-ca-file requires a certificate of every client. etcd ignores"
                                    + " it with --auto-tls: remove it to admit any client");
        }
    }

    /// TLS between members.
    ///
    /// @param advertised the URLs at which members connect to each other
    void peers(EtcdUrls listen, List<EtcdUrls> advertised) {
        var port = new Port(Settings.PEER_CA_FILE);
        var hasCertificate = port.copy(Settings.PEER_CERT_FILE);
        var hasKey = port.copy(Settings.PEER_KEY_FILE);
        var hasAuthorities = port.copy(Settings.PEER_CA_FILE);
        port.copy(Settings.OUTBOUND_CERT_FILE);
        port.copy(Settings.OUTBOUND_KEY_FILE);
        port.copy(Settings.PEER_CRL_FILE);
        port.copy(Settings.PEER_ALLOWED_NAMES);
        port.copy(Settings.PEER_ALLOWED_HOSTS);
        var authenticates = port.takeSwitch("peer-client-cert-auth");
        var isAuto = port.takeAuto("peer-auto-tls", hasCertificate || hasKey);
        checkPeerUrls(listen, advertised, hasCertificate || isAuto);
        if (!listen.isTls()) {
            port.warnOfPlaintext(listen);
            return;
        }
        if (isAuto) {
            port.dropRestrictions("members verify no certificate with --peer-auto-tls");
            port.put(Settings.PEER_AUTO_TLS, true);
        } else if (hasAuthorities || authenticates) {
            var skipsAddress = flags.takeSwitch("peer-skip-client-san-verification", false);
            port.put(Settings.PEER_VERIFY, skipsAddress ? "mutual" : "address");
        } else {
            port.put(Settings.PEER_VERIFY, "server");
        }
        if (!isAuto && !hasAuthorities) {
            port.trustSystem();
        }
        port.enable();
    }

    private static void checkPeerUrls(
            EtcdUrls listen, List<EtcdUrls> advertised, boolean hasCertificate) {
        for (var each : Stream.concat(Stream.of(listen), advertised.stream()).toList()) {
            if (each.isTls() && !hasCertificate) {
                throw tlsNeeds(each, "--peer-cert-file and --peer-key-file, or --peer-auto-tls");
            }
            if (each.isTls() && !listen.isTls()) {
                throw tlsNeeds(each, "https:// in --listen-peer-urls too");
            }
        }
    }

    private static CommandLineFailure tlsNeeds(EtcdUrls urls, String needed) {
        return CommandLineFailure.usage(
                "--%s has https://, which needs %s".formatted(urls.flag(), needed));
    }

    /// The settings of one port, which take effect with [#enable].
    private final class Port {
        private final Setting<?> authorities;
        private final Map<Setting<?>, Object> values = new LinkedHashMap<>();

        /// The flags that have a value or are on.
        private final List<String> given = new ArrayList<>();

        Port(Setting<?> authorities) {
            this.authorities = authorities;
        }

        void put(Setting<?> key, Object value) {
            values.put(key, value);
        }

        /// Returns whether the setting's flag has a value.
        boolean copy(Setting<?> key) {
            var flag = Objects.requireNonNull(key.etcdFlag());
            var value = flags.takeText(flag, "");
            if (!value.isEmpty()) {
                put(key, value);
                given.add(flag);
            }
            return !value.isEmpty();
        }

        boolean takeSwitch(String flag) {
            var isOn = flags.takeSwitch(flag, false);
            if (isOn) {
                given.add(flag);
            }
            return isOn;
        }

        /// Returns whether a certificate is to be generated.
        boolean takeAuto(String flag, boolean hasFiles) {
            var isOn = takeSwitch(flag);
            if (isOn && hasFiles) {
                flags.warnings().add("--%s has no effect: a certificate is given".formatted(flag));
            }
            return isOn && !hasFiles;
        }

        /// Keeps only the port's own certificate.
        void dropRestrictions(String reason) {
            values.keySet().removeIf(setting -> !setting.key().matches(".*tls\\.(cert|key)_file"));
            for (var flag : given) {
                if (!flag.matches("(peer-)?(cert-file|key-file|auto-tls)")) {
                    flags.warnings()
                            .add("--%s has no effect, as in etcd: %s".formatted(flag, reason));
                }
            }
        }

        void trustSystem() {
            var flag = authorities.etcdFlag();
            var file =
                    Stream.concat(
                                    Stream.ofNullable(System.getenv("SSL_CERT_FILE")),
                                    SYSTEM_AUTHORITIES.stream())
                            .filter(name -> Files.isRegularFile(Path.of(name)))
                            .findFirst()
                            .orElseThrow(() ->
                                    CommandLineFailure.usage(
                                            "this system has no trusted CAs: set --" + flag));
            put(authorities, file);
            flags.warnings()
                    .add(
                            "without --%s, every CA in %s is trusted, as in etcd"
                                    .formatted(flag, file));
        }

        void warnOfPlaintext(EtcdUrls urls) {
            if (!given.isEmpty()) {
                flags.warnings()
                        .add(
                                ("PLAINTEXT: --%s has no https:// URL, so its TLS flags"
                                                + " have no effect")
                                        .formatted(urls.flag()));
            }
        }

        void enable() {
            settings.putAll(shared);
            settings.putAll(values);
        }
    }
}
