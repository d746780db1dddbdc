package io.balsa.client.recipes;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.LeaseState;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/// Adapts a [DistributedLock] to [Lock].
final class JavaLock implements Lock {
    private final DistributedLock lock;

    /// The current thread's holds, innermost first.
    private final ThreadLocal<Deque<HeldLock>> held = ThreadLocal.withInitial(ArrayDeque::new);

    JavaLock(DistributedLock lock) {
        this.lock = lock;
    }

    /// Uninterruptible, as [Lock#lock] specifies.
    @Override
    public void lock() {
        var isInterrupted = false;
        while (true) {
            try {
                lockInterruptibly();
                break;
            } catch (InterruptedException later) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        try {
            held.get().push(lock.acquire());
        } catch (CallFailure failure) {
            throw interruption(failure);
        }
    }

    @Override
    public boolean tryLock() {
        var got = lock.tryAcquire(Duration.ZERO);
        got.ifPresent(held.get()::push);
        return got.isPresent();
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        try {
            var got = lock.tryAcquire(Duration.ofNanos(unit.toNanos(time)));
            got.ifPresent(held.get()::push);
            return got.isPresent();
        } catch (CallFailure failure) {
            throw interruption(failure);
        }
    }

    private static CallFailure interruption(CallFailure failure) throws InterruptedException {
        if (failure.reason() == FailureReason.CLOSED && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return failure;
    }

    /// @throws IllegalMonitorStateException if this thread does not hold the lock
    /// @throws IllegalStateException if the lock was lost, so that others may have held it
    @Override
    public void unlock() {
        var ownLock = held.get().poll();
        if (ownLock == null) {
            throw new IllegalMonitorStateException("this thread does not hold the lock");
        }
        if (held.get().isEmpty()) {
            held.remove();
        }
        var state = ownLock.state();
        ownLock.close();
        if (state == LeaseState.LOST) {
            throw new IllegalStateException("the lock was lost before it was released");
        }
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("distributed locks do not support conditions");
    }
}
