package io.balsa.scenarios.chaos;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.KeyChanges.Change;
import io.balsa.client.KeyRange;
import io.balsa.client.WatchQuery;
import io.balsa.scenarios.Polling;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Clients that watch keys until they are stopped: some use any member, some are pinned to one, and
/// some read slowly. Their histories must agree. A watch whose revision was compacted starts over.
final class Watchers implements AutoCloseable {
    /// Watches may end because of a compaction, or if they initially reach no member.
    private static final Set<String> EXPECTED_ENDS =
            Set.of("COMPACTED", "UNREACHABLE", "NO_LEADER", "STOPPED", "TIMED_OUT");

    private static final long SLOW_MILLIS = 20;

    private static final KeyRange RECEIPTS = startingWith(ClientWorkload.RECEIPTS);
    private static final KeyRange REGISTERS = startingWith("register-");

    private final BalsaClient everywhere;
    private final List<Watcher> watchers = new ArrayList<>();

    /// Why watches ended.
    private final Queue<String> ends = new ConcurrentLinkedQueue<>();

    /// @param everywhere a client of all members
    /// @param single one client per member
    Watchers(BalsaClient everywhere, List<BalsaClient> single) {
        this.everywhere = everywhere;
        for (var keys : List.of(REGISTERS, RECEIPTS)) {
            watchers.add(new Watcher("a watch of any member", everywhere, keys, 0, ends));
            watchers.add(new Watcher("a slow watch", everywhere, keys, SLOW_MILLIS, ends));
            for (var client : single) {
                watchers.add(new Watcher("watch " + watchers.size(), client, keys, 0, ends));
            }
        }
        watchers.forEach(Watcher::begin);
    }

    private static KeyRange startingWith(String prefix) {
        return KeyRange.startingWith(Bytes.of(prefix));
    }

    /// Waits until all watches have seen a final write, and returns the violations. All other
    /// writers must have stopped.
    List<String> violations() throws Exception {
        var violations = new ArrayList<String>();
        for (var keys : List.of(REGISTERS, RECEIPTS)) {
            var matching = watchers.stream().filter(each -> each.keys.equals(keys)).toList();
            var last = write(keys.first().concat(Bytes.of("end")));
            for (var watcher : matching) {
                Polling.untilTrue(
                        "%s has seen revision %d".formatted(watcher.name, last),
                        ChaosCluster.RECOVERY_TIMEOUT,
                        () -> watcher.latest().revision() >= last);
            }
            var records = matching.stream().flatMap(watcher -> watcher.records.stream()).toList();
            var all = union(records);
            records.forEach(record -> violations.addAll(record.violations(all)));
            System.out.printf(
                    "%d watches of %d events, %d restarts%n",
                    matching.size(), all.size(), records.size() - matching.size());
        }
        ends.removeAll(EXPECTED_ENDS);
        ends.forEach(end -> violations.add("a watch ended with " + end));
        return violations;
    }

    /// Every event that any of them saw, in order.
    private static List<Change> union(List<WatchRecord> records) {
        var all = new TreeMap<Long, List<Change>>();
        for (var record : records) {
            record.events().stream()
                    .collect(Collectors.groupingBy(event -> event.current().modRevision()))
                    .forEach((revision, events) -> all.merge(revision, events, Watchers::longer));
        }
        return all.values().stream().flatMap(List::stream).toList();
    }

    private static List<Change> longer(List<Change> one, List<Change> other) {
        return one.size() >= other.size() ? one : other;
    }

    private long write(Bytes key) throws Exception {
        return Polling.until(
                "a last write",
                () -> {
                    try {
                        var text = "text of " + key.text(); // The value of a receipt.
                        var response = everywhere.keys().put(key.text(), text);
                        return Optional.of(response.origin().revision());
                    } catch (CallFailure _) {
                        return Optional.empty();
                    }
                });
    }

    @Override
    public void close() {
        watchers.forEach(Watcher::close);
    }

    /// A watch that restarts until it is closed.
    private static final class Watcher {
        private final String name;
        private final BalsaClient client;
        private final KeyRange keys;
        private final long pauseMillis;
        private final List<WatchRecord> records = new CopyOnWriteArrayList<>();
        private final Queue<String> ends;
        private volatile boolean isStopped;

        Watcher(
                String name,
                BalsaClient client,
                KeyRange keys,
                long pauseMillis,
                Queue<String> ends) {
            this.ends = ends;
            this.name = name;
            this.client = client;
            this.keys = keys;
            this.pauseMillis = pauseMillis;
        }

        /// Starts a new watch at the current revision.
        void begin() {
            if (isStopped) {
                return;
            }
            var record = new WatchRecord(name, keys, 0);
            records.add(record);
            var _ =
                    client.asyncKeys()
                            .watch(
                                    WatchQuery.of(keys).withPrevious(),
                                    response -> {
                                        record.add(response);
                                        pause();
                                    })
                            .end()
                            .whenComplete((_, failure) -> {
                                ends.add(reason(failure));
                                begin();
                            });
        }

        private static String reason(@Nullable Throwable failure) {
            var cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return cause instanceof CallFailure known ? known.reason().name() : "" + cause;
        }

        WatchRecord latest() {
            return records.getLast();
        }

        private void pause() {
            try {
                TimeUnit.MILLISECONDS.sleep(pauseMillis);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        void close() {
            isStopped = true;
        }
    }
}
