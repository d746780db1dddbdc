package io.balsa.server.service.member;

import java.util.concurrent.CompletableFuture;

/// The steps of [Member#shutDown] that belong to the owner of the member's ports and threads.
///
/// A step that waits calls `next` when it is done: the server blocks the thread that shuts it down,
/// and the simulator schedules an event.
public interface ShutdownSteps {
    /// Waits for a step that has a timeout and never completes exceptionally.
    void await(CompletableFuture<?> step, Runnable next);

    /// Stops accepting calls, waits briefly for those in flight, and closes the client connections.
    void closePorts(Runnable next);

    /// Closes what the stopped member ran on: its runtime, its peer connections and its disks.
    void releaseResources();
}
