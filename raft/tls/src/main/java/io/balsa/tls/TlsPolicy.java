package io.balsa.tls;

import java.util.List;

/// Which protocols and which certificates are accepted.
///
/// @param protocols the TLS versions and cipher suites
/// @param names the names that the other side's certificate must have
/// @param verification what members verify about each other; only for peer connections
/// @param checksOwnCertificate whether to refuse a certificate of this process that others would
///   reject, such as an expired one. Otherwise it is used, with a warning
public record TlsPolicy(
        Protocols protocols,
        AllowedNames names,
        Verification verification,
        boolean checksOwnCertificate) {
    /// Mutual TLS 1.2 or 1.3, with any certificate from a trusted CA.
    public static final TlsPolicy DEFAULT =
            new TlsPolicy(Protocols.DEFAULT, AllowedNames.ANY, Verification.MUTUAL, true);

    /// The TLS versions and cipher suites.
    ///
    /// @param cipherSuites the suites of TLS 1.2 by their IANA names, in order of preference; empty
    ///   for AES-GCM and ChaCha20-Poly1305 with forward secrecy. Those of TLS 1.3 are fixed
    public record Protocols(Version min, Version max, List<String> cipherSuites) {
        /// TLS 1.2 and 1.3, with the default cipher suites.
        public static final Protocols DEFAULT =
                new Protocols(Version.TLS_1_2, Version.TLS_1_3, List.of());

        /// Copies the list.
        public Protocols {
            cipherSuites = List.copyOf(cipherSuites);
        }
    }

    /// A version of TLS.
    public enum Version {
        TLS_1_2,
        TLS_1_3
    }

    /// The names that a certificate must have. An empty list allows any.
    ///
    /// @param commonNames its common name must be one of these
    /// @param hosts it must be valid for one of these host names or IP addresses
    public record AllowedNames(List<String> commonNames, List<String> hosts) {
        /// No restriction.
        public static final AllowedNames ANY = new AllowedNames(List.of(), List.of());

        /// Copies the lists.
        public AllowedNames {
            commonNames = List.copyOf(commonNames);
            hosts = List.copyOf(hosts);
        }
    }

    /// What members verify about each other. Each level includes the earlier ones.
    public enum Verification {
        /// Nothing: traffic is encrypted, but anyone can connect, or intercept a connection. A
        /// member without a certificate generates one in memory.
        NONE,
        /// The connecting member verifies the other's certificate and host name. Anyone can
        /// connect.
        SERVER,
        /// The connecting member must present a trusted certificate too.
        MUTUAL,
        /// If that certificate names any hosts, the connection must come from one of them.
        ADDRESS;

        /// Whether the connecting member must present a certificate.
        public boolean isMutual() {
            return this == MUTUAL || this == ADDRESS;
        }
    }
}
