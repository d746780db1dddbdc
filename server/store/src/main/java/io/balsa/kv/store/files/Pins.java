package io.balsa.kv.store.files;

import java.io.IOException;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Epoch-based reclamation of files. A retired file has been deleted from the directory, but stays
/// open until every [Pin] that is older than its retirement has been closed. Thread-safe.
final class Pins {
    private final Deque<Epoch> ended = new ConcurrentLinkedDeque<>();

    /// Since the store was opened; see [Pin#freedIndexBytes].
    final AtomicLong freedIndexBytes = new AtomicLong();

    private volatile Epoch current = new Epoch();

    /// The time between two retirements.
    private record Epoch(AtomicInteger pins, List<RevisionFile> retired) {
        Epoch() {
            this(new AtomicInteger(), new CopyOnWriteArrayList<>());
        }
    }

    @SuppressWarnings("ReferenceEquality") // The counter identifies its epoch.
    Pin pin() {
        while (true) {
            var pins = current.pins;
            pins.incrementAndGet();
            if (pins == current.pins) {
                return new Pin(pins, freedIndexBytes);
            }
            pins.decrementAndGet();
        }
    }

    /// @param replacement makes new readers use other files
    synchronized void retire(List<RevisionFile> files, Runnable replacement) {
        current.retired.addAll(files);
        ended.add(current);
        replacement.run();
        current = new Epoch();
    }

    /// The retired files that are still open, oldest first.
    List<RevisionFile> retired() {
        return ended.stream().flatMap(epoch -> epoch.retired.stream()).toList();
    }

    /// The number of open pins.
    int count() {
        return current.pins.get() + ended.stream().mapToInt(epoch -> epoch.pins.get()).sum();
    }

    /// The size of the retired files that are still open.
    long retiredBytes() {
        return retired().stream().mapToLong(RevisionFile::bytes).sum();
    }

    /// Closes the retired files that no pin can reach, which frees their space.
    ///
    /// @param bytesMax beyond this, the oldest files are closed even if pinned. Their readers fail
    synchronized void reclaim(long bytesMax) throws IOException {
        while (!ended.isEmpty()
                && (ended.getFirst().pins.get() == 0 || retiredBytes() > bytesMax)) {
            for (var file : ended.removeFirst().retired) {
                file.close();
            }
        }
    }
}
