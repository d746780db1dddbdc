package io.balsa.server.config;

import static java.util.Objects.requireNonNullElse;

import io.balsa.server.config.ServerConfig.ClientTls;
import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.process.TlsDirectory;
import io.balsa.server.process.TlsDirectory.Port;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsFiles.CertificateAndKey;
import io.balsa.tls.TlsPolicy;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Protocols;
import io.balsa.tls.TlsPolicy.Verification;
import io.balsa.tls.TlsPolicy.Version;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the section `tls` or `peer_tls`, and validates its files. A restriction that would have no
/// effect is an error.
final class TlsConfigReader {
    private static final String DIRECTORY = "tls.dir";
    private static final String AUTHORITIES = "trusted_ca_file";
    private static final String REVOCATIONS = "crl_file";
    private static final String COMMON_NAMES = "allowed_common_names";
    private static final String HOSTS = "allowed_hosts";
    private static final String SUITES = "cipher_suites";
    private static final String OUTBOUND = "client_";

    /// The suites of TLS 1.2 that have forward secrecy, and that both Go and the JDK implement.
    private static final Pattern SUITE =
            Pattern.compile(
                    "TLS_ECDHE_(ECDSA|RSA)_WITH_(AES_128_GCM_SHA256|AES_256_GCM_SHA384"
                            + "|CHACHA20_POLY1305_SHA256|AES_(128|256)_CBC_SHA"
                            + "|AES_128_CBC_SHA256)");

    private static final Bounds VALIDITY_DAYS =
            new Bounds(1, 1_000 * 365, "tls.auto_validity_days must be greater than 0");

    private final Settings settings;
    private final String section;
    private final Port port;

    /// Supplies the files that are not configured; null without `tls.dir`.
    private final @Nullable TlsDirectory directory;

    private TlsConfigReader(Settings settings, Port port) {
        this.settings = settings;
        this.section = port == Port.CLIENT ? "tls." : "peer_tls.";
        this.port = port;
        this.directory = directory(settings);
    }

    /// The value of `tls.dir`; null if it is not set.
    static @Nullable TlsDirectory directory(Settings settings) {
        var path = settings.text(DIRECTORY, "").isEmpty() ? null : settings.path(DIRECTORY);
        return path == null ? null : new TlsDirectory(path);
    }

    /// Null for plaintext.
    ///
    /// @param adminAdmitsCertificates the value of `admin.client_cert_auth`
    static @Nullable ClientTls clients(
            Settings settings, Path dataDirectory, boolean adminAdmitsCertificates) {
        return new TlsConfigReader(settings, Port.CLIENT)
                .clients(dataDirectory, adminAdmitsCertificates);
    }

    /// Null for plaintext.
    static @Nullable TlsFiles peers(Settings settings) {
        return new TlsConfigReader(settings, Port.PEER).peers();
    }

    private @Nullable ClientTls clients(Path dataDirectory, boolean adminAdmitsCertificates) {
        var own = own();
        var authorities = authorities();
        var demands = settings.flag("tls.client_cert_auth", directory != null);
        var commonNameIsUser = settings.flag("tls.common_name_is_user", true);
        var isAuto = isAuto(own);
        var validity =
                Duration.ofDays(settings.number("tls.auto_validity_days", 365, VALIDITY_DAYS));
        var generatedIn =
                requireNonNullElse(
                        settings.path("tls.auto_dir"), dataDirectory.resolve("fixtures/client"));
        var files = restricted(new TlsFiles(own, authorities), Verification.MUTUAL);
        var canVerify = (own != null || isAuto) && authorities != null;
        expectAuthorities("tls.client_cert_auth", demands && !canVerify);
        expectAuthorities("admin.client_cert_auth", adminAdmitsCertificates && !canVerify);
        if (own == null && !isAuto) {
            expectPlaintext(files);
            return null;
        }
        if (!demands && !adminAdmitsCertificates) {
            expectNoRestriction(files, "without tls.client_cert_auth = true: set that too");
        }
        check(files);
        if (!isAuto) {
            return new ClientTls(files, demands, commonNameIsUser, null);
        }
        var generated =
                new CertificateAndKey(
                        generatedIn.resolve("cert.pem"), generatedIn.resolve("key.pem"));
        return new ClientTls(
                new TlsFiles(generated, authorities)
                        .withRevocations(files.revocations())
                        .with(files.policy()),
                demands,
                commonNameIsUser,
                validity);
    }

    private @Nullable TlsFiles peers() {
        var own = own();
        var authorities = authorities();
        var outbound = certificate(OUTBOUND, null);
        var isAuto = isAuto(own);
        var verification =
                settings.choice(
                        "peer_tls.verify", isAuto ? Verification.NONE : Verification.MUTUAL);
        var files =
                restricted(new TlsFiles(own, authorities).withOutbound(outbound), verification)
                        .asPeer();
        if (own == null && !isAuto) {
            expectPlaintext(files);
            return null;
        }
        if (verification == Verification.NONE) {
            var why = "with peer_tls.auto or peer_tls.verify = \"none\": change that";
            expectUnset(AUTHORITIES, authorities != null, why);
            expectNoRestriction(files, why);
        } else if (isAuto) {
            settings.addError(
                    "peer_tls.verify",
                    "peer_tls.verify must be \"none\" with peer_tls.auto: members cannot verify"
                            + " each other's generated certificates");
        } else if (authorities == null) {
            settings.addError(
                    "peer_tls.cert_file",
                    "peer_tls.trusted_ca_file is missing: peers use mutual TLS, so"
                            + " specify the CA that signs their certificates");
        }
        check(files);
        return files;
    }

    private @Nullable CertificateAndKey own() {
        return certificate("", directory == null ? null : directory.own(port));
    }

    private @Nullable Path authorities() {
        var usual = directory == null ? null : directory.authorities(port);
        return settings.path(section + AUTHORITIES, usual, DIRECTORY);
    }

    /// Null if neither file is configured.
    private @Nullable CertificateAndKey certificate(
            String prefix, @Nullable CertificateAndKey usual) {
        var certificateKey = section + prefix + "cert_file";
        var keyKey = section + prefix + "key_file";
        var certificate =
                settings.path(
                        certificateKey, usual == null ? null : usual.certificate(), DIRECTORY);
        var key = settings.path(keyKey, usual == null ? null : usual.key(), DIRECTORY);
        if (certificate != null && key != null) {
            return new CertificateAndKey(certificate, key);
        }
        if (certificate != null || key != null) {
            settings.addError(
                    certificate == null ? keyKey : certificateKey,
                    "%s and %s must be set together".formatted(certificateKey, keyKey));
        }
        return null;
    }

    private boolean isAuto(@Nullable CertificateAndKey own) {
        var isAuto = settings.flag(section + "auto", false);
        expectUnset(
                "auto", isAuto && own != null, "with %scert_file: remove that".formatted(section));
        return isAuto && own == null;
    }

    private TlsFiles restricted(TlsFiles files, Verification verification) {
        var revocations = settings.path(section + REVOCATIONS);
        var names = new AllowedNames(list(COMMON_NAMES), list(HOSTS));
        var protocols = protocols();
        var checksOwn = settings.flag(section + "check_own_certificate", true);
        return files.withRevocations(revocations)
                .with(new TlsPolicy(protocols, names, verification, checksOwn));
    }

    private Protocols protocols() {
        var min = version("min_version", "1.2");
        var max = version("max_version", "1.3");
        if (min.compareTo(max) > 0) {
            settings.addError(
                    section + "min_version",
                    "%smin_version is above %smax_version".formatted(section, section));
        }
        var suites = list(SUITES);
        for (var suite : suites) {
            if (!SUITE.matcher(suite).matches()) {
                settings.addError(
                        section + SUITES,
                        ("%s%s must list cipher suites of TLS 1.2 with forward secrecy, such as"
                                        + " TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, not \"%s\"")
                                .formatted(section, SUITES, suite));
            }
        }
        expectUnset(
                SUITES,
                min == Version.TLS_1_3 && !suites.isEmpty(),
                "on TLS 1.3: lower %smin_version".formatted(section));
        return new Protocols(min, max, suites);
    }

    private Version version(String name, String defaultValue) {
        var key = section + name;
        var text = settings.text(key, defaultValue);
        if (!text.matches("1\\.[23]")) {
            settings.addError(
                    key, "%s must be \"1.2\" or \"1.3\", not \"%s\"".formatted(key, text));
            text = defaultValue;
        }
        return text.equals("1.2") ? Version.TLS_1_2 : Version.TLS_1_3;
    }

    private List<String> list(String name) {
        return Stream.of(settings.text(section + name, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private void expectAuthorities(String key, boolean areMissing) {
        if (areMissing) {
            settings.addError(
                    key,
                    key
                            + " needs tls.cert_file, tls.key_file and tls.trusted_ca_file: client"
                            + " certificates require TLS and a CA to verify them");
        }
    }

    private void expectPlaintext(TlsFiles files) {
        var why = "without %scert_file and %skey_file: set those too".formatted(section, section);
        expectUnset(AUTHORITIES, files.authorities() != null, why);
        expectUnset(OUTBOUND + "cert_file", files.outbound() != null, why);
        expectNoRestriction(files, why);
    }

    private void expectNoRestriction(TlsFiles files, String why) {
        var names = files.policy().names();
        expectUnset(REVOCATIONS, files.revocations() != null, why);
        expectUnset(COMMON_NAMES, !names.commonNames().isEmpty(), why);
        expectUnset(HOSTS, !names.hosts().isEmpty(), why);
    }

    private void expectUnset(String name, boolean isSet, String why) {
        if (isSet) {
            var key = section + name;
            settings.addError(key, "%s has no effect %s, or remove it".formatted(key, why));
        }
    }

    private void check(TlsFiles files) {
        try {
            files.check();
        } catch (TlsException invalid) {
            var name =
                    switch (invalid.part()) {
                        case CERTIFICATE -> "cert_file";
                        case KEY -> "key_file";
                        case OUTBOUND_CERTIFICATE -> OUTBOUND + "cert_file";
                        case OUTBOUND_KEY -> OUTBOUND + "key_file";
                        case AUTHORITIES -> AUTHORITIES;
                        case REVOCATIONS -> REVOCATIONS;
                    };
            var key =
                    settings.has(section + name) || directory == null ? section + name : DIRECTORY;
            settings.addError(key, key + ": " + invalid.getMessage());
        }
    }
}
