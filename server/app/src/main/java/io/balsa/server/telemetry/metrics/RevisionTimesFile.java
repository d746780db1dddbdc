package io.balsa.server.telemetry.metrics;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.wire.v1.RevisionTimesResponse;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Keeps the [RevisionTimes] across restarts. The file is not fsynced and not needed: if it is lost
/// or stale, the times of some revisions are less precise on this member.
public final class RevisionTimesFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RevisionTimesFile.class);
    private static final String NAME = "revision-times";
    private static final long INTERVAL_NANOS = SECONDS.toNanos(30);

    private final Path file;
    private final RevisionTimes times;
    private boolean isClosed;

    private RevisionTimesFile(Path file, RevisionTimes times) {
        this.file = file;
        this.times = times;
    }

    /// Loads the samples into `times`, and saves them periodically and when it is closed.
    public static RevisionTimesFile open(
            Path directory, RevisionTimes times, ServiceRuntime runtime) {
        var opened = new RevisionTimesFile(directory.resolve(NAME), times);
        try {
            times.restore(RevisionTimesResponse.parseFrom(Files.readAllBytes(opened.file)));
        } catch (IOException unreadable) {
            LOG.debug("starting without the times of earlier revisions: {}", unreadable.toString());
        }
        runtime.scheduler()
                .repeat(() -> runtime.background().execute(opened::save), INTERVAL_NANOS);
        return opened;
    }

    private synchronized void save() {
        if (isClosed) {
            return;
        }
        try {
            var unfinished = file.resolveSibling(NAME + ".tmp");
            Files.move(Files.write(unfinished, times.samples().toByteArray()), file, ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.debug("cannot save the times of revisions: {}", failure.toString());
        }
    }

    @Override
    public synchronized void close() {
        save();
        isClosed = true;
    }
}
