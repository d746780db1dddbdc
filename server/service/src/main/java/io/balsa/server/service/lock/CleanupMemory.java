package io.balsa.server.service.lock;

import io.balsa.server.service.memory.Account;
import io.balsa.server.service.memory.MemoryBudget;
import io.balsa.server.service.memory.Reservation;
import io.balsa.server.service.request.RequestMemory;

/// The memory of what a [LockAttempt] does after its client has left, and so after the call's
/// memory is released. It is held while anything retains it. Thread-safe.
final class CleanupMemory {
    /// About what deleting a key takes, with the longest name.
    private static final int BYTES = 3 << 10;

    private final Reservation reservation;

    // Guarded by this.
    private int users;

    CleanupMemory(RequestMemory call) {
        var budget = call.budget(Account.STREAMS);
        reservation =
                (budget != null ? budget : MemoryBudget.exclusive(Integer.MAX_VALUE)).reservation();
    }

    /// Returns false if there is no memory.
    synchronized boolean retain() {
        var hasMemory = users > 0 || reservation.add(BYTES);
        users += hasMemory ? 1 : 0;
        return hasMemory;
    }

    synchronized void release() {
        if (--users == 0) {
            reservation.release();
        }
    }
}
