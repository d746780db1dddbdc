package io.balsa.raft.node.runtime;

import java.util.function.Consumer;

/// A [NodeRuntime] that passes everything that a lane throws to `onFailure`. Otherwise a member
/// that has lost a lane would look alive but do only part of its work.
public record FailFastRuntime(NodeRuntime runtime, Consumer<Throwable> onFailure)
        implements NodeRuntime {
    @Override
    public long now() {
        return runtime.now();
    }

    @Override
    public Lane lane(String name, Runnable task) {
        return runtime.lane(name, () -> run(task));
    }

    @Override
    public Lane nonBlockingLane(String name, Runnable task) {
        return runtime.nonBlockingLane(name, () -> run(task));
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
        }
    }

    @Override
    public void callBack(Runnable completion) {
        runtime.callBack(completion);
    }
}
