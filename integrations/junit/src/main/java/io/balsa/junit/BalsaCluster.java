package io.balsa.junit;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyRange;
import io.balsa.junit.StartedMember.Leadership;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// A JUnit extension that runs one or three members, with real disks and sockets.
///
///     @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();
///
///     @Test
///     void placesAnOrder() {
///         var shop = new Shop(balsa.endpoints());
///         …
///     }
///
/// In a static field, all tests of the class share the cluster; after each test, faults are healed
/// and all keys are deleted. In an instance field, each test gets its own cluster.
///
/// On Java 25 or later, the members run in the test's JVM. On an older one, each is a process of an
/// installed Java 25. The system property `balsa.java.home` or the variable `BALSA_JAVA_HOME`
/// selects that Java, and makes the members processes on any JVM.
public final class BalsaCluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /// Long enough for a busy machine.
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /// Below the ephemeral ports, so that no connection takes the peer port of a stopped member.
    private static final int FIRST_PORT = 10_000;

    private static final int PORTS = 10_000;

    private final int size;
    private final List<BalsaMember> members = new ArrayList<>();
    private @Nullable BalsaClient client;
    private int sharingClasses;

    private BalsaCluster(int size) {
        this.size = size;
    }

    /// One member, which is enough for most tests.
    public static BalsaCluster ofOne() {
        return new BalsaCluster(1);
    }

    /// Three members, any one of which may fail.
    public static BalsaCluster ofThree() {
        return new BalsaCluster(3);
    }

    /// The client addresses of all members, such as `127.0.0.1:20001`. They are stable across
    /// restarts.
    public String[] endpoints() {
        return members.stream().map(BalsaMember::endpoint).toArray(String[]::new);
    }

    /// A client for all members, which is closed with the cluster.
    public BalsaClient client() {
        if (client == null) {
            client = BalsaClient.of(ClientOptions.of(endpoints()).withTimeout(TIMEOUT));
        }
        return client;
    }

    public List<BalsaMember> members() {
        return List.copyOf(members);
    }

    /// The current leader. Waits until there is one.
    public BalsaMember leader() {
        return await(
                "a leader is elected",
                () -> members.stream().filter(BalsaMember::isLeading).findFirst());
    }

    /// Partitions these members from all others until [#reconnect]: all messages between the two
    /// sides are dropped. Clients still reach all members.
    public void partition(BalsaMember... side) {
        var here = List.of(side);
        var there = members.stream().filter(member -> !here.contains(member)).toList();
        here.forEach(member -> member.separateFrom(there));
        there.forEach(member -> member.separateFrom(here));
    }

    /// Heals a [#partition].
    public void reconnect() {
        members.forEach(member -> member.separateFrom(List.of()));
    }

    /// Revokes a lease, to simulate its expiry.
    public void expire(long lease) {
        try (var direct = BalsaClient.of(ClientOptions.of(direct()).withTimeout(TIMEOUT))) {
            direct.leases().revoke(lease);
        }
    }

    /// The addresses that bypass all injected faults.
    private String[] direct() {
        return members.stream()
                .filter(member -> member.isRunning() && !member.isPaused())
                .map(BalsaMember::direct)
                .toArray(String[]::new);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        if (sharingClasses++ == 0) { // It is called for nested classes too.
            start();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        if (sharingClasses == 0) {
            start();
        }
    }

    private void start() throws Exception {
        var ports = freePorts();
        for (var id = 1; id <= size; id++) {
            members.add(new BalsaMember(id, ports));
        }
        var starts =
                members.stream()
                        .map(member ->
                                CompletableFuture.runAsync(
                                        member::start, task -> Daemons.start("start", task)))
                        .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(starts).join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
        members.get(0).campaign();
        await(
                "all members know a leader",
                () -> Optional.of(leaderships()).filter(all -> !all.contains(Leadership.UNKNOWN)));
        await(
                "the leader counts all members as voters",
                () ->
                        Optional.of(leaderships())
                                .filter(all -> all.contains(Leadership.LEADS_ALL_VOTERS)));
    }

    private List<Leadership> leaderships() {
        return members.stream().map(BalsaMember::leadership).toList();
    }

    /// Random, because other JVMs may be choosing at the same time.
    private List<Integer> freePorts() throws IOException {
        var ports = new ArrayList<Integer>();
        var first = new Random().nextInt(PORTS);
        for (var i = 0; i < PORTS && ports.size() < size; i++) {
            var port = FIRST_PORT + (first + i) % PORTS;
            try (var probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(probe.getLocalPort());
            } catch (BindException taken) {
                // The next one may be free.
            }
        }
        return ports;
    }

    static <T> T await(String what, Supplier<Optional<T>> poll) {
        var start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            var result = poll.get();
            if (result.isPresent()) {
                return result.get();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        throw new AssertionError("gave up waiting until " + what);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (sharingClasses == 0) {
            end();
            return;
        }
        reconnect();
        for (var member : members) {
            member.heal();
            member.start();
        }
        try (var direct = BalsaClient.of(ClientOptions.of(direct()).withTimeout(TIMEOUT))) {
            direct.keys().delete(KeyRange.ALL);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (--sharingClasses == 0) {
            end();
        }
    }

    private void end() throws IOException {
        if (client != null) {
            client.close();
            client = null;
        }
        for (var member : members) {
            member.close();
        }
        members.clear();
    }
}
