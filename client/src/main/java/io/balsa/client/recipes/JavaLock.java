package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.LeaseState;
import io.balsa.client.call.BlockingCalls;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/// Adapts a [DistributedLock] to [Lock], which adds ownership by a thread, and reentrancy.
final class JavaLock implements Lock {
    private final DistributedLock lock;
    private final List<Bytes> names;
    private final boolean isReader;

    /// Shared by all locks of a client, because several objects can stand for one lock.
    private final Map<Owner, Hold> holds;

    record Owner(Thread thread, List<Bytes> names) {}

    /// What a thread holds of one lock. Only that thread touches it.
    static final class Hold {
        private final HeldLock held;
        private final boolean isShared;
        private int reads;
        private int writes;

        private Hold(HeldLock held, boolean isShared) {
            this.held = held;
            this.isShared = isShared;
        }
    }

    JavaLock(DistributedLock lock, List<Queue> queues, Map<Owner, Hold> holds) {
        this.lock = lock;
        this.names = queues.stream().map(Queue::prefix).toList();
        this.isReader = queues.get(0).isReader();
        this.holds = holds;
    }

    /// Uninterruptible, as [Lock#lock] specifies.
    @Override
    public void lock() {
        enter(() -> Optional.of(uninterruptibly(lock.acquireAsync())));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        enterInterruptibly(() -> Optional.of(lock.acquire()));
    }

    @Override
    public boolean tryLock() {
        return enter(() -> uninterruptibly(lock.tryAcquireAsync(Duration.ZERO)));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return enterInterruptibly(() -> lock.tryAcquire(Duration.ofNanos(unit.toNanos(time))));
    }

    /// Keeps the place in the queue, and the interrupt status.
    private static <T> T uninterruptibly(CompletableFuture<T> acquisition) {
        acquisition.handle((held, thrown) -> true).join();
        return BlockingCalls.change(acquisition);
    }

    private boolean enterInterruptibly(Supplier<Optional<HeldLock>> acquisition)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return enter(acquisition);
        } catch (CallFailure failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw failure;
        }
    }

    private boolean enter(Supplier<Optional<HeldLock>> acquisition) {
        var hold = holds.get(owner());
        if (hold == null) {
            var held = acquisition.get();
            if (held.isEmpty()) {
                return false;
            }
            hold = new Hold(held.get(), isReader);
            holds.put(owner(), hold);
        } else if (hold.held.state() == LeaseState.LOST) {
            throw new IllegalStateException("this thread has lost the lock: unlock it first");
        } else if (hold.isShared && !isReader) {
            throw new IllegalStateException("this thread holds the read lock: unlock it first");
        }
        count(hold, 1);
        return true;
    }

    private Owner owner() {
        return new Owner(Thread.currentThread(), names);
    }

    private void count(Hold hold, int difference) {
        if (isReader) {
            hold.reads += difference;
        } else {
            hold.writes += difference;
        }
    }

    /// @throws IllegalMonitorStateException if this thread does not hold the lock
    /// @throws IllegalStateException if the lock was lost, so that others may have held it
    @Override
    public void unlock() {
        var hold = holds.get(owner());
        if (hold == null || (isReader ? hold.reads : hold.writes) == 0) {
            throw new IllegalMonitorStateException("this thread does not hold the lock");
        }
        var state = hold.held.state();
        count(hold, -1);
        if (hold.reads + hold.writes == 0) {
            holds.remove(owner());
            hold.held.close();
        }
        if (state == LeaseState.LOST) {
            throw new IllegalStateException("the lock was lost before it was released");
        }
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("distributed locks do not support conditions");
    }
}
