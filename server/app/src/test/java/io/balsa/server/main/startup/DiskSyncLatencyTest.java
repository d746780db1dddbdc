package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.base.disk.FileDisk;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.Preflight.DiskSyncLatency;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

class DiskSyncLatencyTest {
    private static final long MILLI = 1_000_000;

    @TempDir private Path directory;
    private long now;

    @Test
    void measuresLatencyAndDeletesItsFile() throws Exception {
        var disk = disk(2 * MILLI);

        assertThat(DiskSyncLatency.of(disk, () -> now))
                .isEqualTo(new DiskSyncLatency(50, 2 * MILLI, 2 * MILLI));
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void takesFewSamplesOnASlowDisk() throws Exception {
        assertThat(DiskSyncLatency.of(disk(300 * MILLI), () -> now))
                .isEqualTo(new DiskSyncLatency(5, 300 * MILLI, 300 * MILLI));
        assertThat(DiskSyncLatency.of(disk(10 * MILLI), () -> now))
                .isEqualTo(new DiskSyncLatency(10, 10 * MILLI, 10 * MILLI));
    }

    @Test
    void writesOverWhatACrashLeftBehind() throws Exception {
        var disk = disk(MILLI);
        disk.create("probe", 10).close();

        DiskSyncLatency.of(disk, () -> now);

        assertThat(disk.list()).isEmpty();
    }

    @Test
    void aFullDiskDoesNotPreventStartup() throws Exception {
        var full = new SlowDisk(FileDisk.open(directory.resolve("disk")), MILLI);
        full.isFull = true;
        var preflight = new Preflight(ConfigReader.withoutFile(Map.of()), () -> now);

        preflight.tryDisk(full);

        assertThat(preflight.problems()).isEmpty();
    }

    @Test
    void aDiskSlowerThanTheElectionTimeoutPreventsStartup() throws Exception {
        var configured =
                Map.of(
                        "raft.heartbeat_interval_ms", "1",
                        "raft.election_timeout_ms", "2");
        var preflight = new Preflight(ConfigReader.withoutFile(configured), () -> now);

        preflight.tryDisk(disk(3 * MILLI));

        assertThat(preflight.problems()).singleElement().asString().contains("more than 100% of");
    }

    @Test
    void oneMachinePauseDoesNotPreventStartup() throws Exception {
        var polls = new AtomicInteger();
        var preflight =
                new Preflight(
                        ConfigReader.withoutFile(Map.of()),
                        () -> polls.incrementAndGet() > 3 ? now + 5_000 * MILLI : now);

        preflight.tryDisk(disk(MILLI));

        assertThat(preflight.problems()).isEmpty();
    }

    @Test
    void warnsAboveATenthOfTheElectionTimeout() {
        var probe = new DiskSyncLatency(50, 20 * MILLI, 20 * MILLI);

        assertThat(probe.warning(200 * MILLI)).isNull();
        assertThat(probe.warning(199 * MILLI))
                .isEqualTo(
                        "p99 fsync latency is 20 ms over 50 writes, more than 10%"
                                + " of raft.election_timeout_ms (199): use a faster disk,"
                                + " or raise the timeout to at least 200 on all members");
        assertThat(new DiskSyncLatency(50, 20 * MILLI + 1, 20 * MILLI + 1).warning(200 * MILLI))
                .contains("at least 210");
        assertThat(probe.isTooSlowFor(20 * MILLI)).isFalse();
        assertThat(probe.isTooSlowFor(19 * MILLI)).isTrue();
        assertThat(probe.warning(19 * MILLI)).contains("more than 100% of");
    }

    private Disk disk(long writeNanos) throws IOException {
        return new SlowDisk(FileDisk.open(directory.resolve("disk")), writeNanos);
    }

    /// A real disk on which each write takes this long by the test's clock.
    private final class SlowDisk implements Disk {
        private final Disk disk;
        private final long writeNanos;
        private boolean isFull;

        SlowDisk(Disk disk, long writeNanos) {
            this.disk = disk;
            this.writeNanos = writeNanos;
        }

        @Override
        public DiskFile open(String name) throws IOException {
            return slow(disk.open(name));
        }

        @Override
        public DiskFile create(String name, long bytes) throws IOException {
            if (isFull) {
                throw new DiskFullException("the disk is full: free some space");
            }
            return slow(disk.create(name, bytes));
        }

        @Override
        public GrowingFile grow(String name) throws IOException {
            return disk.grow(name);
        }

        @Override
        public boolean exists(String name) throws IOException {
            return disk.exists(name);
        }

        @Override
        public List<String> list() throws IOException {
            return disk.list();
        }

        @Override
        public void rename(String from, String to) throws IOException {
            disk.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            disk.delete(name);
        }

        private DiskFile slow(DiskFile file) {
            return new DiskFile() {
                @Override
                public String name() {
                    return file.name();
                }

                @Override
                public long size() throws IOException {
                    return file.size();
                }

                @Override
                public void write(long position, ByteBuffer source) throws IOException {
                    file.write(position, source);
                    now += writeNanos;
                }

                @Override
                public void read(long position, ByteBuffer target) throws IOException {
                    file.read(position, target);
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }
    }
}
