package io.balsa.raft.node.apply;

import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.monitor.CounterRecorder;
import io.balsa.raft.node.runtime.NodeRuntime;

import java.util.List;

/// Completes futures on behalf of the event loop: rejections and awaited states. Callbacks run on
/// other threads, because the event loop must never block.
public record CallerReplies(CounterRecorder counterRecorder, NodeRuntime runtime) {
    /// Completes one future asynchronously.
    public void give(Runnable answer) {
        runtime.callBack(answer);
    }

    /// Only futures with callbacks can block, so only those get a thread of their own.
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
