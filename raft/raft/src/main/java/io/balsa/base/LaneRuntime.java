package io.balsa.base;

/// Threads and time for a member. In production these are real threads and the monotonic clock, in
/// the simulator a scheduler on one thread and a simulated clock. Nothing else in a member starts a
/// thread or reads a clock.
public interface LaneRuntime {
    /// The time in nanoseconds of a monotonic clock that continues while the process is paused.
    long now();

    /// Creates a lane that runs `task` whenever it is woken, one run at a time.
    ///
    /// @param name the name of its thread
    Lane lane(String name, Runnable task);

    /// Creates a lane for a task that never blocks and finishes within microseconds. It may share a
    /// thread with other such tasks.
    ///
    /// @param name the name of its thread
    default Lane nonBlockingLane(String name, Runnable task) {
        return lane(name, task);
    }

    /// Completes a future on behalf of a lane that must not block. The future's callbacks may be
    /// slow, or block on this member.
    void callBack(Runnable completion);

    /// Runs application code that belongs to no lane, and may block in any way, also in native
    /// code.
    default void execute(Runnable code) {
        callBack(code);
    }
}
