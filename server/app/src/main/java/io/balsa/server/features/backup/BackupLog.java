package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNullElse;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.raft.Consistency;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.service.backup.format.BackupState;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The store as the leader of one term sees it, and the [BackupState] that it keeps there. Every
/// read is linearizable, and all fails once this member no longer leads that term. The methods
/// block, and fail with a [CompletionException]; one thread at a time calls them.
final class BackupLog {
    private final ContinuousBackup backup;
    private final long term;

    private volatile BackupState state;

    /// Null while the outcome of a proposal is unknown.
    private @Nullable BackupState recorded;

    /// The store at one instant.
    ///
    /// @param content readable while an earlier pin is held
    /// @param nanos no later than this instant
    /// @param millis a Unix time no earlier than this instant
    /// @param liveBytes of the latest keys and values
    record View(StoreContent content, long hash, long nanos, long millis, long liveBytes) {
        ValueAddress end() {
            return ValueAddress.startOf(content.revision() + 1);
        }

        Contents.Summary summary() throws IOException {
            return Contents.Summary.newBuilder()
                    .setKeyValueHash(hash)
                    .setAuthRevision(content.auth().revision())
                    .build();
        }
    }

    BackupLog(ContinuousBackup backup, long term) throws IOException {
        this.backup = backup;
        this.term = term;
        this.state = BackupState.parseFrom(query(KvStore::backupState).array());
        this.recorded = state;
    }

    /// Thread-safe.
    BackupState state() {
        return state;
    }

    /// [ObjectName#ROOT] if the timeline is empty.
    ObjectName latest() {
        return requireNonNullElse(ObjectName.parse(state.getLatest()), ObjectName.ROOT);
    }

    @Nullable ObjectName checkpoint() {
        return ObjectName.parse(state.getCheckpoint());
    }

    /// Null unless the objects from it to the latest are complete.
    @Nullable ObjectName oldest() {
        return ObjectName.parse(state.getOldest());
    }

    /// Changes the state. Even if this fails, the change stands, and the next call records it.
    void update(UnaryOperator<BackupState.Builder> change) {
        state = change.apply(state.toBuilder()).build();
        if (!state.equals(recorded)) {
            recorded = null;
            var command = new Command.RecordBackup(Bytes.owning(state.toByteArray()));
            backup.runtime.await(backup.store.executeInTerm(command, term));
            recorded = state;
        }
    }

    /// Returns once the log has the state.
    void flush() {
        update(UnaryOperator.identity());
    }

    View read() {
        var nanos = backup.nanos();
        return query(replica ->
                new View(
                        replica.content(),
                        replica.keyValueHash(),
                        nanos,
                        backup.millis() + 1,
                        replica.frozenKeyValues().bytes(KeyRange.ALL)));
    }

    /// Returns once it is certain that no later term had a leader before this call.
    void confirmLeadership() {
        query(KvStore::revision);
    }

    /// Thread-safe.
    boolean isLeading() {
        return backup.leads(term);
    }

    private <T> T query(Function<KvStore, T> reader) {
        var result =
                backup.store.queryAsCluster(
                        replica -> Optional.of(replica).filter(_ -> isLeading()).map(reader),
                        Consistency.LINEARIZABLE);
        return backup.runtime.await(
                result.thenApply(found ->
                        found.orElseThrow(() -> new IllegalStateException("leadership was lost"))));
    }
}
