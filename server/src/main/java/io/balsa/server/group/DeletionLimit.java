package io.balsa.server.group;

import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.RangeQuery;
import io.balsa.raft.node.Consistency;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps deletions out of the log that would not fit into memory.
///
/// Deleted pairs stay in the heap until they are compacted. If the store is on disk, one range can
/// be larger than the heap. Its deletion would end every member, and again at each start.
public final class DeletionLimit {
    /// For a store in memory, where deleted pairs take no more room than before.
    public static final DeletionLimit NONE = new DeletionLimit(Long.MAX_VALUE);

    private final long bytesMax;

    /// The size of the deletions that were let through and are not answered yet.
    private final AtomicLong underWay = new AtomicLong();

    /// @param bytesMax the memory for the history, above which it is compacted
    public DeletionLimit(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Calls `write` if there is room for what the operation may delete.
    CompletableFuture<StoreAnswer> ifWithin(
            ReplicatedStore store,
            Operation operation,
            Supplier<CompletableFuture<StoreAnswer>> write) {
        var ranges = bytesMax == Long.MAX_VALUE ? List.<KeyRange>of() : ranges(operation).toList();
        if (ranges.isEmpty()) {
            return write.get();
        }
        return store.ask(replica -> Sizes.of(replica, ranges), Consistency.LINEARIZABLE)
                .thenCompose(sizes -> admit(sizes, write));
    }

    private static Stream<KeyRange> ranges(Operation operation) {
        return switch (operation) {
            case Operation.DeleteRange(var keys, _) ->
                    keys.isSingle() ? Stream.of() : Stream.of(keys);
            case Operation.Txn(_, var success, var failure) ->
                    Stream.concat(success.stream(), failure.stream())
                            .flatMap(DeletionLimit::ranges);
            case Operation.Put _, RangeQuery _ -> Stream.of();
        };
    }

    /// The memory of the pairs to delete, and of the history, in bytes.
    private record Sizes(long deleted, long history) {
        static Sizes of(KvStore store, List<KeyRange> ranges) {
            return new Sizes(
                    ranges.stream().mapToLong(keys -> store.extent(keys).sizeBytes()).sum(),
                    store.historyBytes());
        }
    }

    private CompletableFuture<StoreAnswer> admit(
            Sizes sizes, Supplier<CompletableFuture<StoreAnswer>> write) {
        if (sizes.deleted > bytesMax) {
            return CompletableFuture.failedFuture(
                    RequestFailure.invalid(
                            ("the pairs to delete take %d bytes, and history.heap_percent allows"
                                            + " %d: delete smaller ranges, one after the other")
                                    .formatted(sizes.deleted, bytesMax)));
        }
        CompletableFuture<StoreAnswer> answer =
                underWay.addAndGet(sizes.deleted) + sizes.history <= 2 * bytesMax
                        ? write.get()
                        : CompletableFuture.failedFuture(
                                RequestFailure.refused(
                                        FailureCategory.OVERLOADED,
                                        "earlier deletions are not compacted yet: try again soon"));
        return answer.whenComplete((_, _) -> underWay.addAndGet(-sizes.deleted));
    }
}
