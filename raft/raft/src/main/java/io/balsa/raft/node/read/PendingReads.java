package io.balsa.raft.node.read;

import static java.util.Objects.requireNonNullElse;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Event;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.apply.RejectionExceptions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Linearizable reads that wait for their read index. All reads of one iteration are a single read
/// for the core. Runs on the event loop only.
public final class PendingReads {
    private final Applier<?> applier;
    private final FutureCompleter replies;
    private final List<PendingRequest.Read<?>> gathered = new ArrayList<>();
    private final List<PendingRequest.Read<?>> gatheredForLease = new ArrayList<>();
    private final Map<Long, List<PendingRequest.Read<?>>> submitted = new HashMap<>();
    private long lastRead;

    public PendingReads(Applier<?> applier, FutureCompleter replies) {
        this.applier = applier;
        this.replies = replies;
    }

    /// Adds a linearizable read.
    ///
    /// @param lease whether the leader's lease may confirm it
    public void add(PendingRequest.Read<?> query, boolean lease) {
        (lease ? gatheredForLease : gathered).add(query);
    }

    /// Called after the inbox is drained. Submits the batched reads to the core.
    ///
    /// @param isRemoved whether this member was removed from its group, so that no leader confirms
    ///   its reads
    /// @param core processes events
    public void flush(boolean isRemoved, Consumer<Event> core) {
        flush(gathered, false, isRemoved, core);
        flush(gatheredForLease, true, isRemoved, core);
    }

    private void flush(
            List<PendingRequest.Read<?>> queries,
            boolean lease,
            boolean isRemoved,
            Consumer<Event> core) {
        if (queries.isEmpty()) {
            return;
        }
        submitted.put(++lastRead, List.copyOf(queries));
        queries.clear();
        if (isRemoved) {
            replies.reject(remove(lastRead), RejectionExceptions.removed());
        } else {
            core.accept(new Event.ReadRequested(lastRead, lease));
        }
    }

    /// Whether no read waits for the core.
    public boolean isEmpty() {
        return submitted.isEmpty();
    }

    public void onReadAt(long read, long index) {
        var queries = submitted.remove(read);
        if (queries != null) {
            applier.read(index, queries);
        }
    }

    /// Gives up the queries of a read that the core has rejected.
    public List<PendingRequest.Read<?>> remove(long read) {
        return requireNonNullElse(submitted.remove(read), List.of());
    }

    public void failAll(RaftException.Stopped reason) {
        gathered.forEach(query -> query.fail(reason));
        gatheredForLease.forEach(query -> query.fail(reason));
        submitted.values().forEach(queries -> queries.forEach(query -> query.fail(reason)));
        submitted.clear();
    }
}
