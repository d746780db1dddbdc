package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// A member recovers with the disk space that it has.
class ShortDiskTest {
    private static final long DISK_BYTES = 4 << 20;
    private static final String VALUE = "x".repeat(10_000);
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "internal.file_bytes", "65536",
                    "snapshot.bytes_max", "262144",
                    "internal.log_retention_bytes", "65536");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletingAndCompactingFreesSpaceAfterAnotherFileTookTheLastByte(boolean restarts)
            throws IOException {
        var server = startWithData();
        if (restarts) {
            members.stop(server);
            server.disk().powerOn();
        }

        takeAllSpace(server);
        if (restarts) {
            server.start();
        }

        assertDeletingFreesSpace(server);
    }

    @Test
    void soDoesItIfThatFileKeptGrowingWhileTheDiskWasFull() throws IOException {
        var server = startWithData();

        for (var i = 0; i < 5; i++) {
            takeAllSpace(server);
            members.advance(Duration.ofSeconds(2));
        }

        assertDeletingFreesSpace(server);
    }

    @Test
    void theReserveCountsAsFreeSpaceAndReturnsWithPlentyOfIt() throws IOException {
        var server = startWithData();
        var space = server.running().kernel().node().diskSpace();
        assertThat(space.freeBytes()).isEqualTo(server.disk().freeBytes() + 3 * 65_536);

        takeAllSpace(server);
        assertDeletingFreesSpace(server);
        put(new StoreClient(members, server), 20, VALUE);
        members.advance(Duration.ofSeconds(5));

        assertThat(space.freeBytes()).isEqualTo(server.disk().freeBytes() + 3 * 65_536);
    }

    private SimulatedServer startWithData() {
        var server = members.alone(SETTINGS);
        server.disk().limitCapacity(DISK_BYTES);
        put(new StoreClient(members, server), 150, VALUE);
        members.advance(Duration.ofSeconds(5));
        return server;
    }

    private static void takeAllSpace(SimulatedServer server) throws IOException {
        var other = server.disk().directory("other");
        if (other.freeBytes() > 0) {
            other.create("file-" + other.list().size(), other.freeBytes()).close();
        }
    }

    private void assertDeletingFreesSpace(SimulatedServer server) {
        members.advance(Duration.ofSeconds(5));
        var client = new StoreClient(members, server);

        client.compact(client.deleteAll());

        members.advance(Duration.ofSeconds(20));
        assertThat(server.disk().freeBytes()).isGreaterThan(1 << 20);
        put(client, 10, VALUE);
    }

    private long put(StoreClient client, int keys, String value) {
        var revision = 0L;
        for (var key = 0; key < keys; key++) {
            revision = client.put("key-" + key, value);
            members.advance(Duration.ofMillis(100));
        }
        return revision;
    }
}
