package io.balsa.raft.host.running;

import io.balsa.raft.node.runtime.ExecutorRuntime;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.runtime.ThreadRuntime;

import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/// A fixed number of threads for the lanes of any number of groups. Each kind of work has its own
/// pool, so that a long snapshot or a blocking listener delays no command. Within a pool, lanes run
/// in the order in which they were woken.
public final class SharedThreads implements NodeRuntime, AutoCloseable {
    private final ThreadRuntime dedicated;
    private final ExecutorRuntime apply;
    private final ExecutorRuntime catchUp;
    private final ExecutorRuntime snapshots;
    private final ExecutorRuntime listeners;

    /// @param name the prefix of the threads' names
    public SharedThreads(String name, int applyThreads) {
        dedicated = new ThreadRuntime(name);
        apply = pool(name + "-apply-", applyThreads);
        catchUp = pool(name + "-catch-up-", 2);
        snapshots = pool(name + "-snapshot-", 2);
        listeners = pool(name + "-watch-", 2);
    }

    private static ExecutorRuntime pool(String name, int threads) {
        var factory = Thread.ofPlatform().name(name, 1).daemon(true).factory();
        var executor =
                new ScheduledThreadPoolExecutor(
                        threads, factory, new ThreadPoolExecutor.DiscardPolicy());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return new ExecutorRuntime(executor);
    }

    @Override
    public long now() {
        return dedicated.now();
    }

    /// The host's own lanes get a thread each.
    @Override
    public Lane lane(String name, Runnable task) {
        NodeRuntime runtime =
                switch (name) {
                    case "apply" -> apply;
                    case "read", "transfer" -> catchUp;
                    case "snapshot" -> snapshots;
                    case "watch" -> listeners;
                    default -> dedicated;
                };
        return runtime.lane(name, task);
    }

    @Override
    public void callBack(Runnable completion) {
        dedicated.callBack(completion);
    }

    @Override
    public void close() {
        List.of(apply, catchUp, snapshots, listeners).forEach(pool -> pool.executor().shutdown());
    }
}
