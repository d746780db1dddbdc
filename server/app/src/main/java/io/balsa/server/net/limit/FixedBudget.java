package io.balsa.server.net.limit;

import java.util.concurrent.atomic.AtomicLong;

/// The budget of one connection. The last quarter is reserved for small messages, and the last
/// eighth for those that arrive in one read.
public final class FixedBudget implements MemoryBudget {
    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();

    public FixedBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public long used() {
        return used.get();
    }

    @Override
    public Grant take(long bytes, boolean isSmall) {
        var max = isSmall ? bytesMax : bytesMax - bytesMax / 4;
        for (var before = used.get(); before + bytes <= max; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return before + bytes > bytesMax - bytesMax / 8 ? Grant.NEARLY_FULL : Grant.GRANTED;
            }
        }
        return Grant.REJECTED;
    }

    @Override
    public void release(long bytes) {
        used.addAndGet(-bytes);
    }
}
