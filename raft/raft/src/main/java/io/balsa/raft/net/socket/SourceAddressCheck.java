package io.balsa.raft.net.socket;

import io.balsa.tls.CertificateNames;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides whether a connection comes from a host that its certificate names, so that a stolen key
/// is of no use elsewhere. As in etcd, a certificate that names no host passes.
///
/// A wildcard cannot be resolved. etcd matches it against the address's reverse records, of which
/// the JDK returns only one, so it is also matched against the host names of the known members.
///
/// Called on the event loop only. Names are resolved on other threads.
final class SourceAddressCheck {
    /// A lookup may outlast the handshake timeout. Its result is kept for the next attempt.
    private static final long MATCH_KEPT_SECONDS = 30;

    /// The name service.
    interface Resolver {
        /// The operating system's.
        Resolver SYSTEM =
                new Resolver() {
                    @Override
                    public List<InetAddress> addressesOf(String host) {
                        try {
                            return List.of(InetAddress.getAllByName(host));
                        } catch (UnknownHostException e) {
                            return List.of();
                        }
                    }

                    @Override
                    public String nameOf(InetAddress address) {
                        return address.getCanonicalHostName();
                    }
                };

        List<InetAddress> addressesOf(String host);

        /// The address as text if it has no name.
        String nameOf(InetAddress address);
    }

    private record Claim(CertificateNames names, InetAddress source) {}

    private final ScheduledExecutorService loop;
    private final Resolver resolver;
    private final Supplier<List<String>> memberHosts;
    private final Map<Claim, CompletableFuture<Boolean>> lookups = new HashMap<>();

    SourceAddressCheck(
            ScheduledExecutorService loop, Resolver resolver, Supplier<List<String>> memberHosts) {
        this.loop = loop;
        this.resolver = resolver;
        this.memberHosts = memberHosts;
    }

    /// Completes on the event loop.
    CompletableFuture<Boolean> matches(CertificateNames names, InetAddress source) {
        if (names.addresses().contains(source)) {
            return CompletableFuture.completedFuture(true);
        }
        if (names.dnsNames().isEmpty()) {
            return CompletableFuture.completedFuture(names.addresses().isEmpty());
        }
        return lookups.computeIfAbsent(new Claim(names, source), this::lookUp);
    }

    private CompletableFuture<Boolean> lookUp(Claim claim) {
        var members = memberHosts.get();
        return CompletableFuture.supplyAsync(
                        () -> resolves(claim, members), Thread::startVirtualThread)
                .thenApplyAsync(isMatch -> keepBriefly(claim, isMatch), loop);
    }

    private boolean keepBriefly(Claim claim, boolean isMatch) {
        Runnable forget = () -> lookups.keySet().remove(claim);
        if (isMatch) {
            var unused = loop.schedule(forget, MATCH_KEPT_SECONDS, TimeUnit.SECONDS);
        } else {
            forget.run();
        }
        return isMatch;
    }

    private boolean resolves(Claim claim, List<String> members) {
        var names = claim.names;
        var hosts =
                Stream.concat(
                        members.stream().filter(names::isValidFor),
                        names.dnsNames().stream().filter(name -> !name.startsWith("*.")));
        if (hosts.distinct().anyMatch(host -> resolver.addressesOf(host).contains(claim.source))) {
            return true;
        }
        // Here etcd lets a wildcard stand for several labels.
        var reverse = resolver.nameOf(claim.source);
        return !reverse.equals(claim.source.getHostAddress())
                && names.dnsNames().stream()
                        .anyMatch(name ->
                                name.startsWith("*.") && reverse.endsWith(name.substring(1)));
    }
}
