package io.balsa.raft.node.loop;

import io.balsa.base.Lane;
import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.CommittedLog;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// The read lane. It reads uncached entries from disk for followers that are behind and for the
/// apply lane, so that the event loop never blocks on the disk, and no application code runs where
/// the log is read.
final class LogReader implements Executor, CommittedLog {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Lane lane;
    private final LogStore store;
    private final EntryCache cache;
    private final PeerTransport.Link link;
    private final Consumer<Throwable> onFailure;
    private boolean hasFailed;

    /// An [Message.AppendEntries] to send once its entries have been read.
    ///
    /// @param end its last entries, as far as they are cached; they may not be on disk yet
    record Request(Send send, List<Entry> end) {}

    LogReader(
            RaftSetup.Environment environment,
            EntryCache cache,
            PeerTransport.Link link,
            Consumer<Throwable> onFailure) {
        lane = environment.runtime().lane("read", this::run);
        store = environment.store();
        this.cache = cache;
        this.link = link;
        this.onFailure = onFailure;
    }

    EntryCache cache() {
        return cache;
    }

    @Override
    public List<Entry> read(long first, long last, long bytesMax) throws IOException {
        return cache.read(store, first, last, bytesMax);
    }

    void add(Request request) {
        execute(() -> {
            try {
                fetchAndSend(request);
            } catch (IOException e) {
                hasFailed = true;
                onFailure.accept(e);
            }
        });
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        lane.wake();
    }

    /// One run of the lane.
    void run() {
        for (var task = tasks.poll(); task != null && !hasFailed; task = tasks.poll()) {
            task.run();
        }
    }

    void close() {
        lane.close();
    }

    private void fetchAndSend(Request request) throws IOException {
        if (!(request.send().message() instanceof Message.AppendEntries append)) {
            throw new IllegalArgumentException("only entries are read from disk");
        }
        var slice = append.entries();
        var entries = new ArrayList<Entry>((int) slice.length());
        var last = slice.lastIndex() - request.end().size();
        while (slice.previous().index() + entries.size() < last) {
            var next = slice.firstIndex() + entries.size();
            var more = store.read(next, last, Long.MAX_VALUE);
            if (more.isEmpty()) {
                return; // Purged or truncated meanwhile.
            }
            entries.addAll(more);
        }
        entries.addAll(request.end());
        if (isAllOf(slice, entries)) {
            link.send(request.send().to(), new PeerMessage.Protocol(append, entries));
        }
    }

    /// If this member has lost leadership, its log may have been truncated; there is then nothing
    /// to send.
    private static boolean isAllOf(LogSlice slice, List<Entry> entries) {
        return entries.stream()
                .allMatch(entry -> entry.id().term() == slice.termAt(entry.id().index()));
    }
}
