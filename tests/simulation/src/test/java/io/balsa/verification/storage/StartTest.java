package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// The time of a start does not depend on the size of the finished revision files.
class StartTest {
    private final Replica replica = new Replica(Replica.randomLog(11, 100), 0);
    private final Map<String, Long> readBytes = new HashMap<>();
    private String oldest = "";
    private String tail = "";

    @BeforeEach
    void write() throws IOException {
        replica.applyThrough(100);
        replica.checkpoint();
        oldest = replica.disk.list().getFirst();
        tail = replica.disk.list().getLast();
        assertThat(oldest).endsWith(".rev");
        assertThat(tail).endsWith(".tail");
        replica.beforeRead = (name, bytes) -> readBytes.merge(name, (long) bytes, Long::sum);
    }

    @Test
    void readsTheTailOnceAndLeavesFinishedFilesToTheScrub() throws IOException {
        replica.disk.flipBit(oldest, 500);

        replica.restart();

        assertThat(readBytes).isEqualTo(Map.of(tail, replica.disk.open(tail).size()));
        replica.scrub();
        assertThat(replica.store.upkeep().statistics().damaged()).containsExactly(oldest);
    }

    @Test
    void noticesAMissingFileWithoutReadingAFinishedOne() throws IOException {
        replica.disk.delete(oldest);

        replica.restart();

        assertThat(replica.store.upkeep().statistics().damaged()).containsExactly(oldest);
        assertThat(readBytes).containsOnlyKeys(tail);
    }
}
