package io.balsa.raft.node.apply;

import io.balsa.base.LaneRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.node.monitor.CounterRecorder;

import java.util.List;

/// Completes futures on behalf of the event loop: rejections and awaited states. Callbacks run on
/// other threads, because the event loop must never block.
public record FutureCompleter(CounterRecorder counterRecorder, LaneRuntime runtime) {
    /// Completes one future asynchronously.
    public void complete(Runnable completion) {
        runtime.callBack(completion);
    }

    /// Only futures with callbacks can block, so only those get a thread of their own.
    public void reject(List<? extends PendingRequest> callers, RaftException reason) {
        counterRecorder.rejected(reason, callers.size());
        complete(() ->
                callers.forEach(caller -> {
                    if (caller.hasCallbacks()) {
                        complete(() -> caller.fail(reason));
                    } else {
                        caller.fail(reason);
                    }
                }));
    }
}
