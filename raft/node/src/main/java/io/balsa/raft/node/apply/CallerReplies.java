package io.balsa.raft.node.apply;

import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.monitor.CounterRecorder;
import io.balsa.raft.node.runtime.NodeRuntime;

import java.util.List;

/// Completes futures on behalf of the event loop: refusals, and states that were awaited. Callbacks
/// run on other threads, because the event loop must never wait.
public record CallerReplies(CounterRecorder counterRecorder, NodeRuntime runtime) {
    /// Completes one future soon.
    public void give(Runnable answer) {
        runtime.callBack(answer);
    }

    /// Only callers with callbacks could block, so only these need another thread.
    public void refuse(List<? extends PendingRequest> callers, RaftException reason) {
        counterRecorder.refused(reason, callers.size());
        give(() ->
                callers.forEach(caller -> {
                    if (caller.isFollowed()) {
                        give(() -> caller.fail(reason));
                    } else {
                        caller.fail(reason);
                    }
                }));
    }
}
