package io.balsa.raft.node.apply;

import io.balsa.raft.RaftException;
import io.balsa.raft.node.apply.PendingRequest.Read;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs reads on their callers' executors while the apply lane is idle. These threads never wait
/// for the lane.
final class DirectReads {
    /// Guards the state machine.
    private final ReentrantLock lock = new ReentrantLock();

    /// Unfinished batches. An executor may be slow, or shut down without running them.
    private final Set<Batch> open = ConcurrentHashMap.newKeySet();

    private final BooleanSupplier mayRead;
    private final Consumer<List<Read<?>>> lane;

    /// @param mayRead whether the lane is idle and the member still running
    /// @param lane takes the reads that find the lane busy
    DirectReads(BooleanSupplier mayRead, Consumer<List<Read<?>>> lane) {
        this.mayRead = mayRead;
        this.lane = lane;
    }

    /// Runs `task` while no direct read is running.
    void runExclusively(Runnable task) {
        lock.lock();
        try {
            task.run();
        } finally {
            lock.unlock();
        }
    }

    /// Accepts reads whose index is already applied, provided that all have the same executor.
    boolean offer(List<Read<?>> queries) {
        var reader = reader(queries);
        if (reader == null || !mayRead.getAsBoolean()) {
            return false;
        }
        var batch = new Batch(queries);
        open.add(batch);
        try {
            reader.execute(batch);
            return true;
        } catch (RejectedExecutionException e) {
            open.remove(batch);
            return false;
        }
    }

    /// Fails the reads that have expired at `now`.
    void expire(long now) {
        open.forEach(batch -> Read.expireDue(batch.queries, now));
        open.removeIf(batch -> batch.queries.stream().allMatch(Read::isDone));
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    void failAll(RaftException reason) {
        open.forEach(batch -> batch.queries.forEach(query -> query.fail(reason)));
        open.clear();
    }

    private final class Batch implements Runnable {
        private final List<Read<?>> queries;

        Batch(List<Read<?>> queries) {
            this.queries = queries;
        }

        @Override
        public void run() {
            runAll(queries);
            open.remove(this);
        }
    }

    private static @Nullable Executor reader(List<Read<?>> queries) {
        var reader = queries.getFirst().reader();
        for (var query : queries) {
            if (!Objects.equals(reader, query.reader())) {
                return null;
            }
        }
        return reader;
    }

    /// Callbacks run outside the lock, so that the lane does not wait for them.
    private void runAll(List<Read<?>> queries) {
        for (var i = 0; i < queries.size(); i++) {
            var completion = evaluateIfIdle(queries.get(i));
            if (completion == null) {
                lane.accept(queries.subList(i, queries.size()));
                return;
            }
            var unused = completion.get();
        }
    }

    private @Nullable Supplier<@Nullable Throwable> evaluateIfIdle(Read<?> query) {
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
            return null;
        }
        try {
            return mayRead.getAsBoolean() ? query.evaluate() : null;
        } finally {
            lock.unlock();
        }
    }
}
