package io.balsa.raft.host;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.node.runtime.ExecutorRuntime;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;
import io.balsa.raft.node.runtime.ThreadRuntime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;

/// A fixed number of threads for the lanes of any number of groups. Each kind of work has its own
/// pool, so that a long snapshot or a blocking listener delays no command. Within a pool, lanes run
/// in the order in which they were woken.
public final class SharedThreads implements NodeRuntime, AutoCloseable {
    private final ThreadRuntime dedicated;
    private final ScheduledThreadPoolExecutor timers;
    private final List<ThreadPoolExecutor> pools = new ArrayList<>();
    private final ExecutorRuntime apply;
    private final ExecutorRuntime catchUp;
    private final ExecutorRuntime snapshots;
    private final ExecutorRuntime listeners;

    /// @param name the prefix of the threads' names
    public SharedThreads(String name, int applyThreads) {
        dedicated = new ThreadRuntime(name);
        timers = new ScheduledThreadPoolExecutor(1, threads(name + "-timer-"), new DiscardPolicy());
        timers.setRemoveOnCancelPolicy(true);
        apply = pool(name + "-apply-", applyThreads);
        catchUp = pool(name + "-catch-up-", 2);
        snapshots = pool(name + "-snapshot-", 2);
        listeners = pool(name + "-watch-", 2);
    }

    private ExecutorRuntime pool(String name, int size) {
        var queue = new LinkedBlockingQueue<Runnable>();
        var pool =
                new ThreadPoolExecutor(
                        size, size, 0, SECONDS, queue, threads(name), new DiscardPolicy());
        pools.add(pool);
        return new ExecutorRuntime(pool, timers);
    }

    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform().name(name, 1).daemon(true).factory();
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
        timers.shutdownNow();
        pools.forEach(ThreadPoolExecutor::shutdown);
    }
}
