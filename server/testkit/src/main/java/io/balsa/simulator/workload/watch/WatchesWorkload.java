package io.balsa.simulator.workload.watch;

import io.balsa.simulator.property.watch.WatchObserver;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Clients with a stream of watches each, and one writer. In the end, every watch must show the
/// writer's last transaction.
public final class WatchesWorkload implements Workload {
    private final WorkloadContext context;
    private final List<WatchingClient> watchers = new ArrayList<>();
    private final Writer writer;
    private final @Nullable JavaWatcher javaWatcher;
    private long lastRevision;

    public WatchesWorkload(WorkloadContext context) {
        this.context = context;
        this.writer = new Writer(context);
        this.javaWatcher = context.clients() > 2 ? new JavaWatcher(context) : null;
        WatchObserver.observe(context.cluster()).forEach(context::checking);
    }

    @Override
    public void start() {
        writer.start();
        for (var number = 1; number <= context.clients(); number++) {
            watchers.add(
                    new WatchingClient(context, context.cluster().newClient("watcher " + number)));
        }
        watchers.forEach(WatchingClient::start);
        if (javaWatcher != null) {
            javaWatcher.start();
        }
    }

    @Override
    public void finish() {
        watchers.forEach(WatchingClient::stopActing);
        if (javaWatcher != null) {
            javaWatcher.stopActing();
        }
        writer.finish(revision -> {
            lastRevision = revision;
            watchers.forEach(watcher -> watcher.finishAt(revision));
        });
    }

    @Override
    public List<String> pending() {
        if (!writer.isDone()) {
            return List.of("the last write to the watched keys");
        }
        return Stream.concat(
                        watchers.stream().flatMap(WatchingClient::pending),
                        javaWatcher == null ? Stream.empty() : javaWatcher.pending(lastRevision))
                .toList();
    }
}
