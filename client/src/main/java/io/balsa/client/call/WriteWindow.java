package io.balsa.client.call;

import org.jspecify.annotations.Nullable;

import java.util.TreeSet;

/// Assigns serial numbers to a client's writes, so that each is applied exactly once however often
/// it is retried.
///
/// The store caches only the latest responses of a session and rejects older serial numbers. So no
/// new number is issued while the oldest pending write would fall out of that window.
final class WriteWindow implements CallQueue.Limit<WriteWindow.Serial> {
    private final int size;
    private final TreeSet<Long> pending = new TreeSet<>();

    /// Serial number 0 opens a session.
    private long next = 1;

    /// @param acknowledgedBelow no write with a lower number needs its response any more
    record Serial(long number, long acknowledgedBelow) {}

    WriteWindow(int size) {
        this.size = size;
    }

    @Override
    public @Nullable Serial tryAcquire() {
        if (!pending.isEmpty() && next - pending.first() >= size) {
            return null;
        }
        pending.add(next);
        return new Serial(next++, pending.first());
    }

    @Override
    public void release(Serial serial) {
        pending.remove(serial.number());
    }
}
