package io.balsa.raft.node.limit;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// A fair semaphore that never blocks: a waiter is notified when it has been granted a permit.
/// Thread-safe.
public final class Permits {
    private final SequencedSet<Permit> waiting = new LinkedHashSet<>();
    private int free;

    public Permits(int count) {
        free = count;
    }

    /// A handle for one user, which holds at most one permit at a time.
    ///
    /// @param onGranted called on any thread when a request that had to wait is granted; must not
    ///   block
    public Permit permit(Runnable onGranted) {
        return new Permit(onGranted);
    }

    /// The number of requests that wait.
    public synchronized int waiting() {
        return waiting.size();
    }

    /// One user's permit.
    public final class Permit {
        private final Runnable onGranted;
        private volatile boolean isRequested;
        private volatile boolean isHeld;

        private Permit(Runnable onGranted) {
            this.onGranted = onGranted;
        }

        /// Returns whether the permit is held. If not, the request stays queued until it is granted
        /// or [#release]d.
        public boolean tryAcquire() {
            if (!isRequested) {
                synchronized (Permits.this) {
                    isRequested = true;
                    if (free > 0) {
                        free--;
                        isHeld = true;
                    } else {
                        waiting.add(this);
                    }
                }
            }
            return isHeld;
        }

        /// Returns the permit or withdraws the request. Does nothing if there is neither.
        public void release() {
            var next = isRequested ? passOn() : null;
            if (next != null) {
                next.onGranted.run();
            }
        }

        private @Nullable Permit passOn() {
            synchronized (Permits.this) {
                isRequested = false;
                if (!isHeld) {
                    waiting.remove(this);
                    return null;
                }
                isHeld = false;
                if (waiting.isEmpty()) {
                    free++;
                    return null;
                }
                var next = waiting.removeFirst();
                next.isHeld = true;
                return next;
            }
        }
    }
}
