package io.balsa.junit;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyRange;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/// A JUnit extension that runs one or three members in the test's JVM, with real disks and sockets.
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
public final class BalsaCluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /// Long enough for a busy machine.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int size;
    private final List<BalsaMember> members = new ArrayList<>();
    private @Nullable BalsaClient client;
    private boolean isShared;

    private BalsaCluster(int size) {
        this.size = size;
    }

    /// One member, which starts in well under a second once the classes are loaded.
    public static BalsaCluster ofOne() {
        return new BalsaCluster(1);
    }

    /// Three members, any one of which may fail. They, too, start in under a second once the
    /// classes are loaded.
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
        Polling.until(
                "a leader is elected", () -> members.stream().anyMatch(BalsaMember::isLeading));
        return members.stream()
                .filter(BalsaMember::isLeading)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("the leader has just changed"));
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
        isShared = true;
        start();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        if (!isShared) {
            start();
        }
    }

    private void start() throws Exception {
        var ports = FreePorts.choose(size);
        for (var id = 1; id <= size; id++) {
            members.add(new BalsaMember(id, ports));
        }
        members.parallelStream().forEach(BalsaMember::startUnchecked);
        members.getFirst().campaign();
        Polling.until(
                "all members know a leader",
                () -> members.stream().allMatch(BalsaMember::knowsALeader));
        // Until then, a new member cannot take part in the election of the next leader.
        Polling.until(
                "the leader counts all members as voters",
                () -> members.stream().anyMatch(BalsaMember::countsOnAll));
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (!isShared) {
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
        end();
        isShared = false;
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
