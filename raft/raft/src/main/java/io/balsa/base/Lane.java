package io.balsa.base;

/// A serial executor for one task: it runs the task whenever it is woken, one run at a time (see
/// [LaneRuntime#lane]). The task takes its work from its own queue; the lane only schedules it.
public interface Lane extends AutoCloseable {
    /// Requests a run. Requests before that run are coalesced; a request during a run causes
    /// another. Can be called on any thread, and is cheap if a run is already due.
    void wake();

    /// Requests a run at the time `nanos` or earlier. Replaces the time that was requested before.
    /// Only call this from within the task.
    void wakeAt(long nanos);

    /// Stops the lane after the current run, and waits for that unless called from the lane.
    @Override
    void close();

    /// Like [#close], but waits at most `nanos` for the current run. Returns whether it has
    /// finished: a run that hangs in disk I/O may never do so.
    default boolean closeWithin(long nanos) {
        close();
        return true;
    }
}
