package io.balsa.server.service.store;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.node.Consistency;
import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Keeps commands out of the log whose deleted and overwritten pairs would not fit into memory.
///
/// Such pairs stay in the heap until they are compacted. If the store is on disk, they can be
/// larger than the heap. That would end every member, and again at each start.
public final class DeletionLimit {
    /// For a store in memory, where deleted pairs take no more room than before.
    public static final DeletionLimit NONE = new DeletionLimit(Long.MAX_VALUE, () -> 0);

    /// A write that frees no more than this beyond its own size is not measured. The limits for
    /// requests keep all of them small.
    private static final long SMALL_BYTES = 4 << 10;

    private final long bytesMax;
    private final LongSupplier largestPair;

    /// The size of the deletions that were let through and are not answered yet.
    private final AtomicLong underWay = new AtomicLong();

    /// @param bytesMax the memory for the history, above which it is compacted
    /// @param largestPair see [KvStore#largestPairOnDisk]
    public DeletionLimit(long bytesMax, LongSupplier largestPair) {
        this.bytesMax = bytesMax;
        this.largestPair = largestPair;
    }

    /// Calls `write` if there is room for what the command may delete or overwrite.
    CompletableFuture<StoreAnswer> ifWithin(
            ReplicatedStore store,
            Command command,
            Supplier<CompletableFuture<StoreAnswer>> write) {
        if (bytesMax == Long.MAX_VALUE) {
            return write.get();
        }
        return switch (command) {
            case Command.Execute(var operation, _, _) when !isSmall(operation) ->
                    measure(store, replica -> bytes(replica, operation), write);
            case Command.RevokeLease(var id) ->
                    measure(store, replica -> bytes(replica, List.of(id)), write);
            case Command.CheckpointLeases(var leases) -> {
                var ended =
                        leases.stream()
                                .filter(lease -> lease.millis() <= 0)
                                .map(Command.Remaining::id)
                                .toList();
                yield measure(store, replica -> bytes(replica, ended), write);
            }
            default -> write.get();
        };
    }

    private boolean isSmall(Operation operation) {
        if (operation instanceof Operation.Put(_, var value, _, _)) {
            return largestPair.getAsLong() <= SMALL_BYTES + (value == null ? 0 : value.size());
        }
        var ranges = written(operation).toList();
        return ranges.stream().allMatch(KeyRange::isSingle)
                && ranges.size() * largestPair.getAsLong() <= SMALL_BYTES;
    }

    private static Stream<KeyRange> written(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> Stream.of(KeyRange.of(put.key()));
            case Operation.DeleteRange delete -> Stream.of(delete.keys());
            case Operation.Txn(_, var success, var failure) ->
                    Stream.concat(success.stream(), failure.stream())
                            .flatMap(DeletionLimit::written);
            case RangeQuery _ -> Stream.of();
        };
    }

    private static long bytes(KvStore store, Operation operation) {
        return written(operation).mapToLong(keys -> store.extent(keys).sizeBytes()).sum();
    }

    /// At least what one command deletes of these leases, unless that is more than the limit: they
    /// must end in any case.
    private long bytes(KvStore store, List<Long> leases) {
        var keys = 0;
        for (var id : leases) {
            keys += store.leaseKeys(id, Bytes.EMPTY, KvStore.ENDED_KEYS_MAX - keys).size();
        }
        return Math.min(keys * largestPair.getAsLong(), Math.min(Lease.ENDED_BYTES_MAX, bytesMax));
    }

    /// The memory of the pairs to delete, and of the history, in bytes.
    private record Sizes(long deleted, long history) {}

    private CompletableFuture<StoreAnswer> measure(
            ReplicatedStore store,
            ToLongFunction<KvStore> deleted,
            Supplier<CompletableFuture<StoreAnswer>> write) {
        return store.ask(
                        replica -> new Sizes(deleted.applyAsLong(replica), replica.historyBytes()),
                        Consistency.LINEARIZABLE)
                .thenCompose(
                        sizes -> sizes.deleted <= SMALL_BYTES ? write.get() : admit(sizes, write));
    }

    private CompletableFuture<StoreAnswer> admit(
            Sizes sizes, Supplier<CompletableFuture<StoreAnswer>> write) {
        if (sizes.deleted > bytesMax) {
            return CompletableFuture.failedFuture(
                    RequestFailure.invalid(
                            ("the pairs to delete or overwrite take %d bytes, and"
                                            + " history.heap_percent allows %d: delete smaller"
                                            + " ranges, one after the other")
                                    .formatted(sizes.deleted, bytesMax)));
        }
        if (underWay.addAndGet(sizes.deleted) + sizes.history > 2 * bytesMax) {
            underWay.addAndGet(-sizes.deleted);
            return CompletableFuture.failedFuture(
                    RequestFailure.refused(
                            FailureCategory.OVERLOADED,
                            "earlier deletions are not compacted yet: try again soon"));
        }
        return write.get().whenComplete((_, _) -> underWay.addAndGet(-sizes.deleted));
    }
}
