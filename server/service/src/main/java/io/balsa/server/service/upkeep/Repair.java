package io.balsa.server.service.upkeep;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.Upkeep.Statistics;
import io.balsa.raft.node.Trigger;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Replaces damaged revision files with another member's.
///
/// That member may be ahead, so its files can be used only with a checkpoint that is taken after
/// they have arrived. An attempt therefore fetches the files, catches up with the cluster, takes a
/// checkpoint, and then swaps them in. Attempts repeat with backoff until nothing is damaged.
final class Repair {
    private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

    private static final long BACKOFF_MIN_NANOS = SECONDS.toNanos(1);
    private static final long BACKOFF_MAX_NANOS = MINUTES.toNanos(1);

    /// Changes nothing. Applying it catches up, and gives even an idle member a reason to snapshot.
    private static final RaiseVersion NO_OP = new RaiseVersion(KvStore.FIRST_VERSION);

    private final Upkeep files;
    private final ReplicatedStore store;
    private final Trigger trigger;

    private @Nullable CompletableFuture<?> attempt;
    private long attemptAt;
    private long backoffNanos = BACKOFF_MIN_NANOS;
    private Checkpoint lastCheckpoint = Checkpoint.NONE;
    private final AtomicLong replacedFiles = new AtomicLong();

    Repair(Upkeep files, ReplicatedStore store, Trigger trigger, long now) {
        this.files = files;
        this.store = store;
        this.trigger = trigger;
        this.attemptAt = now;
    }

    /// Returns whether an attempt is in progress.
    boolean advance(Statistics statistics, long now) {
        if (attempt != null) {
            if (attempt.isDone()) {
                end(attempt, now);
            }
        } else if (!statistics.damaged().isEmpty() && now - attemptAt >= 0) {
            begin(files.recheck(), now);
        } else if (!statistics.checkpoint().equals(lastCheckpoint)) {
            lastCheckpoint = statistics.checkpoint();
            swap(); // Also deletes received files that are no longer needed.
        }
        return attempt != null;
    }

    private void begin(List<String> damaged, long now) {
        if (damaged.isEmpty()) {
            LOG.info("the revision files that could not be read are intact");
            attemptAt = now + BACKOFF_MIN_NANOS;
            return;
        }
        if (store.state().membership().members().size() <= 1) {
            LOG.error(
                    "the revision files {} are damaged, and there is no other member to fetch them"
                            + " from. Reads of their damaged values fail. Restore a backup with"
                            + " 'balsa snapshot restore'",
                    damaged);
            attemptAt = now + BACKOFF_MAX_NANOS;
            return;
        }
        LOG.warn("the revision files {} are damaged: fetching them from another member", damaged);
        swap(); // Finishes a damaged file that is still being written.
        attempt =
                trigger.fetchFiles()
                        .thenCompose(_ -> store.executeAsCluster(NO_OP).handle((_, _) -> true))
                        .thenCompose(_ -> trigger.snapshot());
    }

    private void end(CompletableFuture<?> ended, long now) {
        attempt = null;
        if (ended.isCompletedExceptionally()) {
            LOG.warn(
                    "could not repair the revision files, retrying: {}",
                    FailureCauses.of(ended.exceptionNow()).getMessage());
        }
        swap();
        var isRepaired = files.statistics().damaged().isEmpty();
        backoffNanos =
                isRepaired ? BACKOFF_MIN_NANOS : Math.min(2 * backoffNanos, BACKOFF_MAX_NANOS);
        attemptAt = now + backoffNanos;
    }

    private void swap() {
        try {
            var replaced = files.repair();
            if (replaced > 0) {
                replacedFiles.addAndGet(replaced);
                LOG.info("replaced {} damaged revision files", replaced);
            }
        } catch (IOException problem) {
            LOG.warn("could not replace damaged revision files: {}", problem.getMessage());
        }
    }

    long replacedFiles() {
        return replacedFiles.get();
    }
}
