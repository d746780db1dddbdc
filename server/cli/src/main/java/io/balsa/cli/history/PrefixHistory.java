package io.balsa.cli.history;

import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;

import java.util.ArrayDeque;
import java.util.Deque;

/// Reads the latest changes of a key range. A watch only goes forward, so this watches from ever
/// earlier revisions, until it has enough changes or has reached the last compaction.
record PrefixHistory(CommandLineClient client, KeyRange keys) {
    private static final int GROWTH = 16;

    /// The latest changes, newest first.
    KvResponse.History read(int limit) throws InterruptedException {
        var origin = client.keys("reading", all -> all.range(probe())).origin();
        var last = origin.revision();
        var oldest = 1L;
        var from = Math.max(oldest, last - (long) limit * GROWTH);
        while (true) {
            try {
                var changes = changes(from, last, limit + 1);
                if (changes.size() > limit || from == oldest) {
                    var shown = changes.stream().limit(limit).toList();
                    return new KvResponse.History(origin, shown, changes.size() > limit);
                }
                from =
                        last - from > last / GROWTH
                                ? oldest
                                : Math.max(oldest, last - (last - from) * GROWTH);
            } catch (CommandLineFailure failure) {
                if (!CommandLineClient.isCausedBy(failure, FailureReason.COMPACTED)) {
                    throw failure;
                }
                oldest = oldestReadable(from + 1, last);
                from = oldest;
            }
        }
    }

    private RangeQuery probe() {
        return RangeQuery.of(KeyRange.of(keys.first())).with(RangeQuery.Content.COUNT);
    }

    private Deque<KeyValue> changes(long from, long last, int countMax)
            throws InterruptedException {
        var changes = new ArrayDeque<KeyValue>();
        if (from <= last) {
            client.watchUntil(
                    WatchQuery.of(keys).from(from),
                    last,
                    change -> {
                        changes.addFirst(change.current());
                        if (changes.size() > countMax) {
                            changes.removeLast();
                        }
                    });
        }
        return changes;
    }

    private long oldestReadable(long first, long last) {
        var low = first;
        var high = last;
        while (low < high) {
            var middle = low + (high - low) / 2;
            try {
                client.keys("reading", all -> all.range(probe().at(middle)));
                high = middle;
            } catch (CommandLineFailure failure) {
                if (!CommandLineClient.isCausedBy(failure, FailureReason.COMPACTED)) {
                    throw failure;
                }
                low = middle + 1;
            }
        }
        return low;
    }
}
