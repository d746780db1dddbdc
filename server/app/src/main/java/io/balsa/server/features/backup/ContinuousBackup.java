package io.balsa.server.features.backup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.features.backup.archive.Timeline.Sealed;
import io.balsa.server.kernel.lifecycle.TimelineNames;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.time.TimeMarker;
import io.balsa.server.service.backup.format.Contents;
import io.balsa.server.service.backup.format.Envelope;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Keeps a copy of the store's history in an object store, a few seconds behind. Thread-safe.
///
/// The leader uploads the changes since its last upload once per interval ([ChangeUploader]), and
/// occasionally a checkpoint ([CheckpointUploader]). In between, it reads earlier objects back
/// ([BackupCheck]). A new leader finds in the log where to continue ([BackupLog]).
///
/// ## Invariants
///
/// - **No request waits for the backup.** It runs on a background thread. A destination that fails
///   holds one object in memory, and compacted revisions on disk for a minute. If changes are gone
///   before they are uploaded, a checkpoint bridges the gap.
/// - **Only committed state is uploaded.** So whatever a deposed leader still uploads is true.
/// - **A change object is in the log before it is in the backup.** So any other is that of a copy
///   of the cluster, and this cluster leaves the timeline to it.
/// - **A leader without a key adds nothing to an encrypted timeline.**
/// - **Nothing counts as restorable before it has been read back.**
/// - **No object is ever overwritten with other content**; see [ObjectName].
public final class ContinuousBackup {
    private static final long POLL_NANOS = MILLISECONDS.toNanos(250);
    private static final long FLUSH_NANOS_MAX = SECONDS.toNanos(3);

    final ReplicatedStore store;

    /// Only its thread-safe methods are used.
    final KvStore replica;

    final TimeMarker time;
    final long cluster;
    final Archive archive;

    /// The size at which an object is full.
    final int objectBytes;

    final ServiceRuntime runtime;
    private final int nameHash;
    private volatile BackupSettings settings;
    private volatile @Nullable TermBackup term;

    public ContinuousBackup(
            BackupSettings settings,
            ReplicatedStore store,
            KvStore replica,
            TimeMarker time,
            long cluster,
            int nameHash,
            Archive archive,
            int objectBytes,
            ServiceRuntime runtime) {
        this.settings = settings;
        this.store = store;
        this.replica = replica;
        this.time = time;
        this.cluster = cluster;
        this.nameHash = nameHash;
        this.archive = archive;
        this.objectBytes = objectBytes;
        this.runtime = runtime;
    }

    /// Starts the backup, which runs until the scheduler shuts down.
    public ContinuousBackup start() {
        runtime.scheduler().repeat(this::poll, POLL_NANOS);
        return this;
    }

    /// Changes the interval and the retention, unless `changed` is for another location.
    public void reload(BackupSettings changed) {
        if (changed.location().url().equals(settings.location().url())) {
            settings = changed;
        }
    }

    public Duration interval() {
        return settings.interval();
    }

    /// Identifies the key that writes, without revealing it.
    public String keyHash() {
        var keys = archive.keys();
        return keys.isEmpty() ? "none" : "hash %08x".formatted((int) keys.fingerprint(""));
    }

    /// Null unless this member leads.
    public @Nullable BackupStatus status() {
        var current = term;
        return current == null ? null : current.status();
    }

    /// The latest revision that this leader knows to be restorable; 0 for none.
    public long restorableRevision() {
        var status = status();
        var span = status == null ? null : status.span();
        return span == null ? 0 : span.revision();
    }

    /// Completes when the leader has tried to upload all writes so far, or after a few seconds.
    public CompletableFuture<?> flush() {
        var current = term;
        return current == null
                ? CompletableFuture.completedFuture(true)
                : runtime.scheduler().completeOnTimeout(current.flush(), false, FLUSH_NANOS_MAX);
    }

    /// Whether it holds a pin between uploads, as a leader normally does.
    public boolean holdsPin() {
        var current = term;
        return current != null && current.holdsPin();
    }

    private void poll() {
        var current = term;
        if (current == null || !current.poll()) {
            var latest = store.state().term();
            current =
                    leads(latest) && store.hasCaughtUp()
                            ? new TermBackup(this, latest, () -> settings)
                            : null;
            term = current != null && current.poll() ? current : null;
        }
    }

    // ---- For the uploaders ----

    long nanos() {
        return runtime.scheduler().nanoTime();
    }

    /// The cluster's Unix time.
    long millis() {
        return time.clock().read().millis();
    }

    boolean leads(long term) {
        var state = store.state();
        return state.term() == term && state.member().equals(state.leader());
    }

    String newTimeline() {
        return TimelineNames.create(cluster, nameHash, runtime.random());
    }

    Envelope.Builder envelope() {
        return Envelope.newBuilder().setNonce(runtime.random().nextLong());
    }

    Sealed seal(
            Timeline timeline, Kind kind, Contents.Builder contents, LongFunction<ObjectName> names)
            throws IOException {
        return timeline.seal(kind, envelope(), contents.build(), names);
    }

    /// The settings of the continuous backup.
    ///
    /// @param interval between uploads
    /// @param retention how far back a restore can go
    public record BackupSettings(BackupLocation location, Duration interval, Duration retention) {}

    /// How far the continuous backup is, as the leader knows it.
    ///
    /// @param age every write that was acknowledged longer ago than this can be restored. If
    ///   nothing is known to be restorable, the time since a leader had last caught up
    /// @param span null if nothing is known to be restorable
    /// @param timeline empty if it is not known yet
    /// @param isDamaged whether damage has been found, and not dealt with yet
    /// @param checkOutage for how long the objects could not be read back; zero if they can
    /// @param alarms the notices of the last day, in order
    public record BackupStatus(
            Duration age,
            @Nullable Span span,
            String timeline,
            boolean isDamaged,
            Duration checkOutage,
            List<Notice> alarms) {
        /// What has been uploaded and read back.
        ///
        /// @param oldest the time of the oldest checkpoint that no gap follows
        /// @param revision that of the latest complete upload
        /// @param checked all that `revision` needs was intact at this time, or later
        public record Span(Instant oldest, long revision, Instant checked) {}

        static BackupStatus unknown() {
            return new BackupStatus(Duration.ZERO, null, "", false, Duration.ZERO, List.of());
        }

        BackupStatus withAge(Duration other) {
            return new BackupStatus(other, span, timeline, isDamaged, checkOutage, alarms);
        }
    }
}
