package io.balsa.client.recipes;

import io.balsa.client.call.Results;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks which thread of this process holds which lock, for reentrancy.
final class ThreadLocks {
    private final Map<Place, HeldLock> held = new ConcurrentHashMap<>();

    /// The lock mode.
    enum Access {
        /// A plain mutex.
        EXCLUSIVE,
        /// The exclusive mode of a read-write lock.
        WRITE,
        READ
    }

    /// @param lock the lock's name, or the joined names of a multi-lock
    record Name(Access access, String lock) {}

    private record Place(Thread thread, Name name) {}

    /// Re-enters a lock; null if the current thread does not hold it.
    ///
    /// @throws IllegalStateException if the thread would deadlock with itself
    @Nullable HeldLock again(Name name) {
        var ownLock = own(name);
        if (name.access == Access.READ && ownLock == null) {
            ownLock = own(new Name(Access.WRITE, name.lock));
        }
        if (ownLock != null && ownLock.enterAgain()) {
            return ownLock;
        }
        if (name.access == Access.WRITE && own(new Name(Access.READ, name.lock)) != null) {
            throw new IllegalStateException(
                    "this thread holds %s for reading: release that first".formatted(name.lock));
        }
        return null;
    }

    private @Nullable HeldLock own(Name name) {
        return held.get(new Place(Thread.currentThread(), name));
    }

    /// Records that the current thread has acquired a lock.
    HeldLock add(Name name, HeldLock lock) {
        var place = new Place(Thread.currentThread(), name);
        held.put(place, lock);
        Results.ignore(lock.end().whenComplete((nothing, loss) -> held.remove(place, lock)));
        return lock;
    }
}
