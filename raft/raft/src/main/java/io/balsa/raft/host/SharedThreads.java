package io.balsa.raft.host;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.ElasticPool;
import io.balsa.base.thread.ExecutorRuntime;
import io.balsa.base.thread.ThreadRuntime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;

/// A few threads for the lanes of any number of groups.
///
/// Each kind of work has its own pool, so that a long snapshot delays no command, and no thread
/// that runs application code reads the log. Within a pool, lanes run in the order in which they
/// were woken. One that blocks is given a thread of its own ([ElasticPool]).
public final class SharedThreads implements LaneRuntime, AutoCloseable {
    private final ThreadRuntime dedicated;
    private final ScheduledThreadPoolExecutor timers;
    private final List<ElasticPool> pools = new ArrayList<>();
    private final ExecutorRuntime apply;
    private final ExecutorRuntime logReads;
    private final ExecutorRuntime snapshots;
    private final ExecutorRuntime callbacks;

    /// @param name the prefix of the threads' names
    public SharedThreads(String name, int applyThreads) {
        dedicated = new ThreadRuntime(name);
        timers =
                new ScheduledThreadPoolExecutor(
                        1,
                        Thread.ofPlatform().name(name + "-timer").daemon(true).factory(),
                        new DiscardPolicy());
        timers.setRemoveOnCancelPolicy(true);
        apply = pool(name + "-apply-", applyThreads);
        logReads = pool(name + "-read-", 1);
        snapshots = pool(name + "-snapshot-", 3);
        callbacks = pool(name + "-callback-", 2);
    }

    private ExecutorRuntime pool(String name, int size) {
        var pool = new ElasticPool(name, size, timers);
        pools.add(pool);
        return new ExecutorRuntime(pool, timers);
    }

    @Override
    public long now() {
        return dedicated.now();
    }

    /// The host's own lanes get a thread each.
    @Override
    public Lane lane(String name, Runnable task) {
        LaneRuntime runtime =
                switch (name) {
                    case "apply" -> apply;
                    case "read" -> logReads;
                    case "snapshot", "transfer" -> snapshots;
                    case "watch" -> callbacks;
                    default -> dedicated;
                };
        return runtime.lane(name, task);
    }

    @Override
    public void callBack(Runnable completion) {
        dedicated.callBack(completion);
    }

    @Override
    public void execute(Runnable code) {
        callbacks.executor().execute(code);
    }

    @Override
    public void close() {
        timers.shutdownNow();
        pools.forEach(ElasticPool::close);
    }
}
