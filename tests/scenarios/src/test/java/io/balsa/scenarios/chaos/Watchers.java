package io.balsa.scenarios.chaos;

import com.google.protobuf.ByteString;

import io.balsa.client.BalsaClient;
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

/// Clients that watch keys until it is over: some go to any member, some to one alone, and some
/// read slowly. What they see must fit together. A watch that a compaction overtakes begins anew.
final class Watchers implements AutoCloseable {
    /// Watches end when they are overtaken, or do not find a member at first.
    private static final Set<String> EXPECTED_ENDS =
            Set.of("COMPACTED", "UNREACHABLE", "NO_LEADER", "STOPPED", "TIMED_OUT");

    private static final long SLOW_MILLIS = 20;

    private static final KeyRange RECEIPTS = startingWith(ClientWorkload.RECEIPTS);
    private static final KeyRange REGISTERS = startingWith("register-");

    private final BalsaClient everywhere;
    private final List<Watcher> watchers = new ArrayList<>();

    /// Why watches ended.
    private final Queue<String> ends = new ConcurrentLinkedQueue<>();

    /// @param everywhere goes to any member
    /// @param single each goes to one member alone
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
        return KeyRange.startingWith(ByteString.copyFromUtf8(prefix));
    }

    /// What is wrong about what they saw, once all have seen the last write. Nobody else may write
    /// any more.
    List<String> wrong() throws Exception {
        var wrong = new ArrayList<String>();
        for (var keys : List.of(REGISTERS, RECEIPTS)) {
            var those = watchers.stream().filter(each -> each.keys.equals(keys)).toList();
            var last = write(keys.first().concat(ByteString.copyFromUtf8("end")));
            for (var watcher : those) {
                Polling.untilTrue(
                        "%s has seen revision %d".formatted(watcher.name, last),
                        ChaosCluster.RECOVERY,
                        () -> watcher.latest().revision() >= last);
            }
            var records = those.stream().flatMap(watcher -> watcher.records.stream()).toList();
            var all = union(records);
            records.forEach(record -> wrong.addAll(record.wrong(all)));
            System.out.printf(
                    "%d watches of %d events, %d times begun anew%n",
                    those.size(), all.size(), records.size() - those.size());
        }
        ends.removeAll(EXPECTED_ENDS);
        ends.forEach(end -> wrong.add("a watch ended with " + end));
        return wrong;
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

    private long write(ByteString key) throws Exception {
        return Polling.until(
                "a last write",
                () -> {
                    try {
                        var text = "text of " + key.toStringUtf8(); // As every receipt has it.
                        var answer = everywhere.keys().put(key.toStringUtf8(), text);
                        return Optional.of(answer.origin().revision());
                    } catch (CallFailure _) {
                        return Optional.empty();
                    }
                });
    }

    @Override
    public void close() {
        watchers.forEach(Watcher::close);
    }

    /// Watches for as long as it takes.
    private static final class Watcher {
        private final String name;
        private final BalsaClient client;
        private final KeyRange keys;
        private final long pauseMillis;
        private final List<WatchRecord> records = new CopyOnWriteArrayList<>();
        private final Queue<String> ends;
        private volatile boolean isOver;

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

        /// Begins now, whether for the first time or not.
        void begin() {
            if (isOver) {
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
            isOver = true;
        }
    }
}
