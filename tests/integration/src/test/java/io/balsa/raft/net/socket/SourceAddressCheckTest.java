package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.tls.CertificateNames;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

class SourceAddressCheckTest {
    private static final InetAddress SOURCE = InetAddress.ofLiteral("10.0.0.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.2");

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, InetAddress> forward = new HashMap<>();
    private final Map<InetAddress, String> reverse = new HashMap<>();
    private final SourceAddressCheck check =
            new SourceAddressCheck(loop, new Zone(), () -> List.of("one.members.example"));

    private final class Zone implements SourceAddressCheck.Resolver {
        @Override
        public List<InetAddress> addressesOf(String host) {
            return forward.containsKey(host) ? List.of(forward.get(host)) : List.of();
        }

        @Override
        public String nameOf(InetAddress address) {
            return reverse.getOrDefault(address, address.getHostAddress());
        }
    }

    @AfterEach
    void stop() {
        loop.shutdownNow();
    }

    @Test
    void passesACertificateThatNamesNoHost() throws Exception {
        assertThat(matches(List.of())).isTrue();
    }

    @Test
    void comparesAddresses() throws Exception {
        assertThat(matches(List.of(), OTHER, SOURCE)).isTrue();
        assertThat(matches(List.of(), OTHER)).isFalse();
    }

    @Test
    void resolvesNamesAgainAfterAMismatch() throws Exception {
        var names = List.of("missing.example", "one.example");
        forward.put("one.example", OTHER);
        assertThat(matches(names, OTHER)).isFalse();

        forward.put("one.example", SOURCE);
        assertThat(matches(names, OTHER)).isTrue();
    }

    @Test
    void matchesAWildcardAgainstTheReverseRecord() throws Exception {
        assertThat(matches(List.of("*.0.0.1"))).isFalse();

        reverse.put(SOURCE, "one.pods.example");
        assertThat(matches(List.of("*.pods.example"))).isTrue();
        assertThat(matches(List.of("*.ods.example"))).isFalse();
    }

    @Test
    void matchesAWildcardAgainstTheHostsOfMembers() throws Exception {
        forward.put("one.members.example", SOURCE);

        assertThat(matches(List.of("*.members.example"))).isTrue();
        assertThat(matches(List.of("*.others.example"))).isFalse();
    }

    private boolean matches(List<String> dnsNames, InetAddress... addresses) throws Exception {
        var names = new CertificateNames(List.of(), dnsNames, List.of(addresses));
        return CompletableFuture.completedFuture(names)
                .thenComposeAsync(_ -> check.matches(names, SOURCE), loop)
                .get();
    }
}
