package io.balsa.raft.node.apply;

import io.balsa.raft.RaftException;

import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// Reads whose read index is not applied yet. Runs on the apply lane only.
final class ReadsAwaitingApply {
    private final PriorityQueue<Reads> waiting = new PriorityQueue<>();
    private long lastIndex = Long.MAX_VALUE;

    /// @param index their read index
    private record Reads(long index, List<PendingRequest.Read<?>> queries)
            implements Comparable<Reads> {
        @Override
        public int compareTo(Reads other) {
            return Long.compare(index, other.index);
        }
    }

    void add(long index, List<PendingRequest.Read<?>> queries) {
        if (index > lastIndex) {
            queries.forEach(query -> query.fail(RejectionExceptions.removed()));
        } else {
            waiting.add(new Reads(index, queries));
        }
    }

    /// Nothing after `index` will be applied.
    void end(long index) {
        lastIndex = index;
        var all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(reads -> add(reads.index(), reads.queries()));
    }

    /// Passes the reads whose read index is at most `appliedIndex` to `runner`.
    void runThrough(long appliedIndex, Consumer<List<PendingRequest.Read<?>>> runner) {
        while (!waiting.isEmpty() && waiting.peek().index() <= appliedIndex) {
            runner.accept(waiting.remove().queries());
        }
    }

    /// Fails the reads that have expired at `now`.
    void expire(long now) {
        waiting.removeIf(reads -> {
            PendingRequest.Read.expireDue(reads.queries(), now);
            return reads.queries().stream().allMatch(PendingRequest.Read::isDone);
        });
    }

    /// Fails all reads.
    void failAll(RaftException reason) {
        waiting.forEach(reads -> reads.queries().forEach(query -> query.fail(reason)));
        waiting.clear();
    }
}
