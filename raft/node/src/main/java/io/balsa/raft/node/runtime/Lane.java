package io.balsa.raft.node.runtime;

/// Runs one task again and again, one run at a time (see [NodeRuntime#lane]). The task takes its
/// work from its own queue. The lane only decides when it runs.
public interface Lane extends AutoCloseable {
    /// Requests another run soon. Several requests before that run are one; a request during a run
    /// causes another. Can be called on any thread, and is cheap if a run is already due.
    void wake();

    /// Requests a run at the time `nanos` or earlier. Replaces the time that was requested before.
    /// Only call this from within the task.
    void wakeAt(long nanos);

    /// Ends the lane after the present run, and waits for that unless called from it.
    @Override
    void close();

    /// The same, but waits at most `nanos` for the present run. Returns whether it has ended: a run
    /// that hangs in a disk operation may never end.
    default boolean closeWithin(long nanos) {
        close();
        return true;
    }
}
