package io.balsa.server.service.backup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreContent;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.backup.archive.ObjectName;
import io.balsa.server.service.backup.archive.RevisionMark;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/// Reads the store for the uploads of one term, and remembers the [RevisionMark]s that are not
/// uploaded yet. Every read is linearizable, and fails once this member no longer leads that term.
/// So all reads of one term precede those of the next. Thread-safe.
final class BackupReadView {
    /// Beyond this, every second mark is dropped, so a long outage costs precision, not memory.
    static final int MARKS_MAX = 1_024;

    private final ReplicatedStore store;
    private final ServiceRuntime runtime;
    private final long term;

    // Guarded by this.
    private final NavigableMap<Long, RevisionMark> marks = new TreeMap<>();
    private long marked;
    private long firstRevision = Long.MAX_VALUE;

    /// The store at one instant.
    ///
    /// @param content readable while an earlier pin is held
    /// @param marks those that are not uploaded, by number; the last is of this instant
    /// @param nanos no later than this instant
    /// @param liveBytes of the latest keys and values
    record State(
            StoreContent content,
            NavigableMap<Long, RevisionMark> marks,
            long nanos,
            long liveBytes) {
        RevisionMark mark() {
            return marks.lastEntry().getValue();
        }
    }

    /// @param earlier the marks from before its term, in order
    BackupReadView(
            ReplicatedStore store,
            ServiceRuntime runtime,
            long term,
            Collection<RevisionMark> earlier) {
        this.store = store;
        this.runtime = runtime;
        this.term = term;
        earlier.forEach(mark -> marks.put(++marked, mark));
    }

    long term() {
        return term;
    }

    boolean isLeading() {
        var state = store.state();
        return state.term() == term && state.member().equals(state.leader());
    }

    /// Notes the current revision and time.
    CompletableFuture<RevisionMark> mark() {
        return query(this::addMark);
    }

    /// Blocks. Fails with a [CompletionException].
    State read() {
        var nanos = runtime.scheduler().nanoTime();
        return runtime.await(
                query(replica ->
                        new State(
                                replica.content(),
                                addMarkAndCopy(replica),
                                nanos,
                                replica.frozenKeyValues().bytes(KeyRange.ALL))));
    }

    /// Blocks until it is certain that no later term had a leader before this call.
    void confirmLeadership() {
        runtime.await(query(KvStore::revision));
    }

    /// Blocks until the store has a [KvStore#timeline], and returns it.
    long timeline() {
        var id = runtime.await(query(this::noteRevisionAndReadTimeline));
        if (id != 0) {
            return id;
        }
        var started = new Command.StartTimeline(runtime.random().nextLong(1, Long.MAX_VALUE));
        runtime.await(store.executeAsCluster(started));
        return runtime.await(query(KvStore::timeline));
    }

    private synchronized long noteRevisionAndReadTimeline(KvStore replica) {
        firstRevision = Math.min(firstRevision, replica.revision());
        return replica.timeline();
    }

    /// Whether an earlier leader of this history can have uploaded the object. Call [#timeline]
    /// first.
    synchronized boolean follows(ObjectName name) {
        return name.term() < term && name.revision() <= firstRevision;
    }

    /// Makes [#timeline] start a new one, unless a later term has had a leader. Blocks.
    void abandonTimeline() {
        confirmLeadership();
        runtime.await(store.executeAsCluster(new Command.StartTimeline(0)));
    }

    /// Forgets the marks up to this number.
    synchronized void onUploaded(long number) {
        marks.headMap(number, true).clear();
    }

    /// Forgets the marks up to a revision that an earlier leader has uploaded. Call it before
    /// [#read].
    synchronized void continueAfter(long revision) {
        marks.values().removeIf(mark -> mark.revision() <= revision);
    }

    private <T> CompletableFuture<T> query(Function<KvStore, T> reader) {
        return store.queryAsCluster(
                        replica -> Optional.of(replica).filter(_ -> isLeading()).map(reader),
                        Consistency.LINEARIZABLE)
                .thenApply(result ->
                        result.orElseThrow(() -> new IllegalStateException("leadership was lost")));
    }

    private synchronized NavigableMap<Long, RevisionMark> addMarkAndCopy(KvStore replica) {
        addMark(replica);
        return new TreeMap<>(marks);
    }

    private synchronized RevisionMark addMark(KvStore replica) {
        if (marks.size() >= MARKS_MAX) {
            var numbers = List.copyOf(marks.keySet());
            for (var i = 0; i < numbers.size(); i += 2) {
                marks.remove(numbers.get(i));
            }
        }
        var mark = RevisionMark.of(replica, runtime.wallClock());
        marks.put(++marked, mark);
        return mark;
    }
}
