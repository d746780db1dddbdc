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

/// One or three members in the process of a test, with real disks and sockets.
///
///     @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();
///
///     @Test
///     void placesAnOrder() {
///         var shop = new Shop(balsa.endpoints());
///         …
///     }
///
/// In a static field, all tests of the class share the members. After each test, faults are undone
/// and all keys deleted. Otherwise each test has members of its own.
public final class BalsaCluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /// Long enough for a busy machine.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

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

    /// The addresses of all members for their clients, such as `127.0.0.1:20001`. They stay the
    /// same while members stop and start.
    public String[] endpoints() {
        return members.stream().map(BalsaMember::endpoint).toArray(String[]::new);
    }

    /// A client of all members, which is closed when they end.
    public BalsaClient client() {
        if (client == null) {
            client = BalsaClient.of(ClientOptions.of(endpoints()).withTimeout(PATIENCE));
        }
        return client;
    }

    public List<BalsaMember> members() {
        return List.copyOf(members);
    }

    /// The member that leads. Waits until there is one.
    public BalsaMember leader() {
        Polling.until("a member leads", () -> members.stream().anyMatch(BalsaMember::isLeading));
        return members.stream()
                .filter(BalsaMember::isLeading)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("the leader has just changed"));
    }

    /// Separates these members from all others, until [#reconnect]: no message between the two
    /// sides arrives. Clients still reach all members.
    public void partition(BalsaMember... side) {
        var here = List.of(side);
        var there = members.stream().filter(member -> !here.contains(member)).toList();
        here.forEach(member -> member.separateFrom(there));
        there.forEach(member -> member.separateFrom(here));
    }

    /// Undoes [#partition].
    public void reconnect() {
        members.forEach(member -> member.separateFrom(List.of()));
    }

    /// Ends a lease now, as if nobody had renewed it for too long.
    public void expire(long lease) {
        try (var direct = BalsaClient.of(ClientOptions.of(direct()).withTimeout(PATIENCE))) {
            direct.leases().revoke(lease);
        }
    }

    /// The addresses that work in spite of all faults.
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
                "the leader counts on all members",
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
        try (var direct = BalsaClient.of(ClientOptions.of(direct()).withTimeout(PATIENCE))) {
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
