package io.balsa.server.main.startup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.base.Disk;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.server.main.config.Listener;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.process.SocketFile;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/// Preflight checks before a member starts: its data directory, disk latency and ports. Reports all
/// problems at once.
final class Preflight {
    private static final Logger LOG = LoggerFactory.getLogger(Preflight.class);

    private final ServerConfig config;
    private final LongSupplier nanoClock;
    private final List<StartException> problems = new ArrayList<>();

    Preflight(ServerConfig config, LongSupplier nanoClock) {
        this.config = config;
        this.nanoClock = nanoClock;
    }

    /// Returns the data directory, which stays open.
    static DataDirectory check(ServerConfig config, Identity owner, OpenResources parts)
            throws StartException {
        FileDescriptors.ofProcess().check(config);
        var preflight = new Preflight(config, System::nanoTime);
        var directory = preflight.openDataDirectory(owner, parts);
        config.listeners().forEach(preflight::tryPort);
        if (directory == null || !preflight.problems.isEmpty()) {
            throw StartExceptions.all(preflight.problems);
        }
        return directory;
    }

    /// A member that adds itself and then cannot listen would leave a useless learner behind. One
    /// whose directory has data but no owner must not claim to be empty.
    static void checkBeforeJoining(ServerConfig config) throws StartException {
        var preflight = new Preflight(config, System::nanoTime);
        try {
            DataDirectory.rejectUnknownFiles(config.node().dataDirectory());
        } catch (IOException failure) {
            preflight.problems.add(StartExceptions.data(config.node().dataDirectory(), failure));
        }
        config.listeners().forEach(preflight::tryPort);
        if (!preflight.problems.isEmpty()) {
            throw StartExceptions.all(preflight.problems);
        }
    }

    private @Nullable DataDirectory openDataDirectory(Identity owner, OpenResources parts) {
        var dataPath = config.node().dataDirectory();
        try {
            var directory =
                    parts.add(DataDirectory.open(dataPath, owner.cluster(), owner.member()));
            parts.add(directory.claim());
            tryDisk(directory.disk("probe"));
            return directory;
        } catch (IOException failure) {
            problems.add(StartExceptions.data(dataPath, failure));
            return null;
        }
    }

    /// A full disk does not prevent startup: reads work, and writes resume when space is freed.
    void tryDisk(Disk disk) throws IOException {
        try {
            checkLatency(DiskSyncLatency.of(disk, nanoClock));
        } catch (DiskFullException full) {
            LOG.warn("{}; until then this member rejects writes", full.getMessage());
        }
    }

    /// The problems found so far.
    List<StartException> problems() {
        return List.copyOf(problems);
    }

    private void checkLatency(DiskSyncLatency probe) {
        var election = config.electionNanos();
        var warning = probe.warning(election);
        if (warning != null) {
            var message =
                    "the disk of %s is slow: %s".formatted(config.node().dataDirectory(), warning);
            if (probe.isTooSlowFor(election)) {
                problems.add(new StartException(message, null));
            } else {
                LOG.warn("{}", message);
            }
        }
    }

    private void tryPort(Listener listener) {
        var url = listener.url();
        try {
            if (url.isUnix()) {
                new SocketFile(Path.of(url.location())).prepare();
            } else if (url.address().port() != 0) {
                try (var socket = new ServerSocket()) {
                    socket.bind(url.address().socketAddress());
                }
            }
        } catch (IOException failure) {
            problems.add(StartExceptions.port(listener, failure));
        }
    }

    /// The latency of small synchronous writes, sampled by writing the way the Raft log does.
    ///
    /// @param writes the number of samples
    /// @param medianNanos the median latency
    /// @param p99Nanos the 99th percentile latency
    record DiskSyncLatency(int writes, long medianNanos, long p99Nanos) {
        private static final String FILE = "probe";
        private static final int WRITE_BYTES = 4 << 10;
        private static final int WRITES_MAX = 50;
        private static final int WRITES_MIN = 5;

        /// The sampling time. A fast disk finishes earlier, and a slow one is evident by then.
        private static final long SAMPLING_NANOS = MILLISECONDS.toNanos(100);

        /// A disk whose p99 latency exceeds this fraction of the election timeout causes elections
        /// under load.
        private static final int PARTS_OF_ELECTION = 10;

        /// Measures `disk`, and deletes the probe file.
        static DiskSyncLatency of(Disk disk, LongSupplier nanoClock) throws IOException {
            var nanos = new long[WRITES_MAX];
            var writes = 0;
            var start = nanoClock.getAsLong();
            try (var file = disk.create(FILE, WRITE_BYTES)) {
                var bytes = ByteBuffer.allocateDirect(WRITE_BYTES);
                var before = nanoClock.getAsLong();
                while (writes < WRITES_MAX
                        && (writes < WRITES_MIN || before - start < SAMPLING_NANOS)) {
                    file.write(0, bytes.clear());
                    var after = nanoClock.getAsLong();
                    nanos[writes++] = after - before;
                    before = after;
                }
            } finally {
                disk.delete(FILE);
            }
            Arrays.sort(nanos, 0, writes);
            var p99 = nanos[(int) Math.ceil(writes * 0.99) - 1];
            return new DiskSyncLatency(writes, nanos[writes / 2], p99);
        }

        /// Whether voters would replace a leader during a typical fsync. Uses the median, because a
        /// single slow write may be a machine pause.
        boolean isTooSlowFor(long electionNanos) {
            return medianNanos > electionNanos;
        }

        /// A warning about a slow disk; null if it is fast enough.
        ///
        /// @param electionNanos the minimum election timeout
        @Nullable String warning(long electionNanos) {
            if (p99Nanos <= electionNanos / PARTS_OF_ELECTION) {
                return null;
            }
            return ("p99 fsync latency is %,d ms over %d writes, %s of"
                            + " raft.election_timeout_ms (%d): use a faster disk, or raise the"
                            + " timeout to at least %d on all members")
                    .formatted(
                            millis(p99Nanos),
                            writes,
                            p99Nanos > electionNanos ? "more than 100%" : "more than 10%",
                            millis(electionNanos),
                            PARTS_OF_ELECTION * (millis(p99Nanos - 1) + 1));
        }

        private static long millis(long nanos) {
            return NANOSECONDS.toMillis(nanos);
        }
    }
}
