package io.balsa.server.main.startup;

import io.balsa.raft.RaftState;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.Membership;
import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.Listener;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.setting.Setting;
import io.balsa.tls.CertificateNames;
import io.balsa.tls.Pem;
import io.balsa.tls.TlsFiles;
import io.balsa.tls.TlsPolicy.AllowedNames;
import io.balsa.tls.TlsPolicy.Verification;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;

/// Logs warnings about the configuration after startup.
public final class StartupWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(StartupWarnings.class);

    /// A cluster may be bootstrapped long after its members have started.
    private static final Duration TIMEOUT = Duration.ofDays(365);

    private static final String TLS_BYPASSED =
            "PLAINTEXT: anyone who can reach %s needs no certificate, because its URL in %s has no"
                    + " TLS. Use https:// or unixs:// if that is not intended";
    private static final String OPEN_PEERS =
            "PLAINTEXT: anyone who can reach %s can impersonate a member and"
                    + " modify all data. Set peer_tls.cert_file, peer_tls.key_file and"
                    + " peer_tls.trusted_ca_file, or at least cluster.secret_file, or"
                    + " listen on 127.0.0.1 (node.listen_addr)";

    private static final String READABLE_PEERS =
            "PLAINTEXT: anyone on the network path between peers and %s can"
                    + " read and modify all data. The shared secret does not protect"
                    + " against an attacker who can intercept this traffic. Set"
                    + " peer_tls.cert_file, peer_tls.key_file and"
                    + " peer_tls.trusted_ca_file";

    private StartupWarnings() {}

    public static void logAll(ServerConfig config, ManagedMember<?> node) {
        ofSecurity(config).forEach(LOG::warn);
        warnOfSmallHeap(config.member().quota().indexBytes());
        var idle =
                Stream.of(Settings.COMPRESSION, Settings.FLUSH_INTERVAL)
                        .filter(setting -> config.find(setting) != null)
                        .map(Setting::key)
                        .toList();
        if (!idle.isEmpty()) {
            LOG.warn(
                    "these settings are accepted for compatibility, but have no effect: {}",
                    String.join(", ", idle));
        }
        if (node.state().membership().isEmpty()
                && config.cluster().peers().isEmpty()
                && !config.cluster().isJoining()) {
            LOG.info(
                    "this member is not part of a cluster yet: add it to one, or set"
                            + " cluster.bootstrap = true to create one");
        }
        var move = move(config, node.state().membership());
        if (move != null) {
            LOG.warn("{}", move);
        }
        var _ =
                node.await()
                        .until("its cluster", StartupWarnings::knowsItsCluster, TIMEOUT)
                        .thenAccept(state -> compare(config, state));
    }

    /// The warnings about TLS, which need no running member.
    public static List<String> ofSecurity(ServerConfig config) {
        var warnings = new ArrayList<>(plaintext(config));
        warnings.addAll(unauthenticatedPeers(config));
        clientsAsPeers(config).ifPresent(warnings::add);
        outboundRestrictions(config.security().peers()).ifPresent(warnings::add);
        foreignCertificate(config).ifPresent(warnings::add);
        return warnings;
    }

    static void warnOfSmallHeap(long indexBytes) {
        var heap = Runtime.getRuntime().maxMemory();
        if (indexBytes > heap / 3 * 2) {
            LOG.warn(
                    "the quota cannot be met: limits.index_bytes_max is {} MiB, but the heap is"
                            + " only {} MiB, so the member may run out of memory. Raise -Xmx, or"
                            + " lower the limit",
                    indexBytes >> 20,
                    heap >> 20);
        }
    }

    private static boolean knowsItsCluster(RaftState state) {
        return state.leader() != null
                && !state.committed().membership().isEmpty()
                && state.committed().equals(state.effective());
    }

    private static void compare(ServerConfig config, RaftState state) {
        var membershipMismatch = membershipMismatch(config, state.membership());
        if (membershipMismatch != null) {
            LOG.warn("{}", membershipMismatch);
        }
    }

    /// One warning for each plaintext listener that other machines can reach, or that lets clients
    /// bypass the check of their certificates.
    static List<String> plaintext(ServerConfig config) {
        var warnings = new ArrayList<String>();
        var security = config.security();
        var tls = security.clients();
        for (var listener : plaintext(config, Purpose.CLIENTS, Purpose.HTTP_CLIENTS)) {
            var place = listener.url().location();
            if (tls == null && isReachable(listener.url())) {
                warnings.add(
                        ("PLAINTEXT: anyone who can reach %s can read and modify all data,"
                                        + " and anyone on the network path can eavesdrop. Set"
                                        + " tls.cert_file and tls.key_file, or listen on"
                                        + " 127.0.0.1 (%s)")
                                .formatted(place, listener.key()));
            } else if (tls != null && (tls.demandsCertificate() || isReachable(listener.url()))) {
                warnings.add(TLS_BYPASSED.formatted(place, listener.key()));
            }
        }
        for (var listener : plaintext(config, Purpose.PEERS)) {
            var place = listener.url().location();
            if (security.peers() != null) {
                warnings.add(TLS_BYPASSED.formatted(place, listener.key()));
            } else if (isReachable(listener.url())) {
                warnings.add(
                        (security.secret() == null ? OPEN_PEERS : READABLE_PEERS).formatted(place));
            }
        }
        return warnings;
    }

    /// One warning for each peer listener that other machines can reach, whose TLS admits anyone.
    static List<String> unauthenticatedPeers(ServerConfig config) {
        if (config.security().secret() != null || config.security().hasMutualPeerTls()) {
            return List.of();
        }
        return config.listenUrls(Purpose.PEERS).stream()
                .filter(url -> url.isTls() && isReachable(url))
                .map(url -> unverifiedPeers(url.location()))
                .toList();
    }

    /// A warning if the peer port admits the certificates that were issued to clients.
    static Optional<String> clientsAsPeers(ServerConfig config) {
        var security = config.security();
        var clients = security.clients();
        var peers = security.peers();
        if (clients == null
                || peers == null
                || security.secret() != null
                || !security.hasMutualPeerTls()
                || !peers.policy().names().equals(AllowedNames.ANY)) {
            return Optional.empty();
        }
        var ofPeers = authorities(peers);
        return authorities(clients.files()).stream()
                .filter(ca -> ofPeers.stream().anyMatch(each -> vouchesFor(each, ca)))
                .findFirst()
                .map(StartupWarnings::sharedCaWarning);
    }

    private static String sharedCaWarning(X509Certificate ca) {
        return ("SHARED CA: the peer port trusts %s, a CA of clients, so a client with a"
                        + " certificate can impersonate a member and modify all data. Use a"
                        + " separate CA for peers, or set peer_tls.allowed_common_names"
                        + " (--peer-cert-allowed-cn) or peer_tls.allowed_hosts"
                        + " (--peer-cert-allowed-hostname)")
                .formatted(ca.getSubjectX500Principal());
    }

    private static boolean vouchesFor(X509Certificate trusted, X509Certificate authority) {
        try {
            authority.verify(trusted.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return trusted.getPublicKey().equals(authority.getPublicKey());
        }
    }

    private static List<X509Certificate> authorities(TlsFiles files) {
        var file = files.authorities();
        try {
            return file == null ? List.of() : Pem.certificates(Files.readAllBytes(file));
        } catch (IOException | GeneralSecurityException _) {
            return List.of(); // It has changed since it was loaded, which the next reload reports.
        }
    }

    /// A warning if the peer certificate does not name the host that other members connect to. A
    /// member that stays alone needs none that does.
    private static Optional<String> foreignCertificate(ServerConfig config) {
        var peers = config.security().peers();
        if (peers == null
                || peers.own() == null
                || peers.policy().verification() == Verification.NONE) {
            return Optional.empty();
        }
        var file = peers.own().certificate();
        var host = config.node().advertised().host();
        try {
            var names = CertificateNames.of(Pem.certificates(Files.readAllBytes(file)).getFirst());
            return names.isValidFor(host)
                    ? Optional.empty()
                    : Optional.of(
                            ("other members will reject %s: it is valid for %s, but not for %s, the"
                                            + " advertised peer address. Use this member's own"
                                            + " certificate, or correct that address")
                                    .formatted(file, names.hosts(), host));
        } catch (IOException | GeneralSecurityException | NoSuchElementException _) {
            return Optional.empty(); // The next reload reports what has changed in the file.
        }
    }

    /// A warning if peer certificates are restricted, but inbound connections present none.
    static Optional<String> outboundRestrictions(@Nullable TlsFiles peers) {
        if (peers == null
                || peers.policy().verification().isMutual()
                || (peers.revocations() == null
                        && peers.policy().names().equals(AllowedNames.ANY))) {
            return Optional.empty();
        }
        return Optional.of(
                "the allowed names and the revocation list for peers apply only to outbound"
                        + " connections, because inbound ones need no certificate. Set"
                        + " peer_tls.verify = \"mutual\", or --peer-trusted-ca-file");
    }

    private static List<Listener> plaintext(ServerConfig config, Purpose... purposes) {
        return config.listeners().stream()
                .filter(each ->
                        each.servesPlaintext() && List.of(purposes).contains(each.purpose()))
                .toList();
    }

    private static boolean isReachable(ListenUrl url) {
        if (url.isUnix()) {
            return false;
        }
        var address = url.address().socketAddress().getAddress();
        return address == null || !address.isLoopbackAddress();
    }

    /// A warning if the configured members differ from the membership in the log, which is
    /// authoritative; null if they agree or none are configured.
    static @Nullable String membershipMismatch(ServerConfig config, Membership known) {
        var listed = ClusterId.initialMembers(config);
        var members = known.addresses();
        if (config.cluster().peers().isEmpty()
                || config.cluster().isJoining() // It may list any members.
                || config.cluster().discovery() != null // The list applies to the first start.
                || listed.equals(members)) {
            return null;
        }
        return ("the configuration lists the members %s, but the cluster"
                        + " membership is %s: the membership in the Raft log is"
                        + " authoritative; change it with commands such as 'balsa member"
                        + " move', not by editing configuration files")
                .formatted(listed, members);
    }

    /// What the operator must do if this member's address differs from the one in the log; null if
    /// it does not.
    static @Nullable String move(ServerConfig config, Membership known) {
        var self = config.node().id();
        var here = config.node().advertised();
        var there = known.addresses().get(self);
        if (there == null || here.port() == 0 || there.equals(here.toString())) {
            return null;
        }
        return ("the cluster membership has this member at %s, but it now"
                        + " advertises %s: run 'balsa member move %s=%s' if you have not"
                        + " done so yet")
                .formatted(there, here, self, here);
    }

    private static String unverifiedPeers(Object location) {
        return ("UNAUTHENTICATED: peer traffic is encrypted, but anyone who can reach %s can"
                        + " impersonate a member and modify all data. Give the members certificates"
                        + " from a CA (peer_tls.trusted_ca_file), or at least set"
                        + " cluster.secret_file")
                .formatted(location);
    }
}
