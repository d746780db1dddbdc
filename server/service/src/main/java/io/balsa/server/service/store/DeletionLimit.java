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

/// Rejects commands, before they are proposed, whose deleted and overwritten key-values would not
/// fit in memory.
///
/// Such key-values stay on the heap until they are compacted. With the on-disk engine they can
/// exceed the heap, which would crash every member, and again on every restart.
public final class DeletionLimit {

    /// A write that displaces at most this much beyond its own size is not measured. The request
    /// limits keep the total of such writes small.
    private static final long SMALL_BYTES = 4 << 10;

    private final long bytesMax;
    private final LongSupplier largestKeyValue;

    /// The total size of admitted deletions that are still in flight.
    private final AtomicLong inFlight = new AtomicLong();

    /// @param bytesMax the memory for the history, above which it is compacted. `Long.MAX_VALUE`
    ///   for the in-memory engine, where deleted key-values take no more space
    /// @param largestKeyValue see [KvStore#largestKeyValueOnDisk]
    public DeletionLimit(long bytesMax, LongSupplier largestKeyValue) {
        this.bytesMax = bytesMax;
        this.largestKeyValue = largestKeyValue;
    }

    /// Calls `write` if there is space for what the command may delete or overwrite.
    CompletableFuture<StoreResult> ifWithin(
            ReplicatedStore store,
            Command command,
            Supplier<CompletableFuture<StoreResult>> write) {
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
            return largestKeyValue.getAsLong() <= SMALL_BYTES + (value == null ? 0 : value.size());
        }
        var ranges = written(operation).toList();
        return ranges.stream().allMatch(KeyRange::isSingle)
                && ranges.size() * largestKeyValue.getAsLong() <= SMALL_BYTES;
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
        return written(operation).mapToLong(keys -> store.keyStats(keys).sizeBytes()).sum();
    }

    /// An upper bound on what one command deletes for these leases, capped at the limit because
    /// leases must always be able to expire.
    private long bytes(KvStore store, List<Long> leases) {
        var keys = 0;
        for (var id : leases) {
            keys += store.leaseKeys(id, Bytes.EMPTY, KvStore.REVOKE_KEYS_MAX - keys).size();
        }
        return Math.min(
                keys * largestKeyValue.getAsLong(), Math.min(Lease.REVOKE_BYTES_MAX, bytesMax));
    }

    /// The size in bytes of the key-values to delete, and of the history.
    private record Sizes(long deleted, long history) {}

    private CompletableFuture<StoreResult> measure(
            ReplicatedStore store,
            ToLongFunction<KvStore> deleted,
            Supplier<CompletableFuture<StoreResult>> write) {
        return store.queryAsCluster(
                        replica -> new Sizes(deleted.applyAsLong(replica), replica.historyBytes()),
                        Consistency.LINEARIZABLE)
                .thenCompose(
                        sizes -> sizes.deleted <= SMALL_BYTES ? write.get() : admit(sizes, write));
    }

    private CompletableFuture<StoreResult> admit(
            Sizes sizes, Supplier<CompletableFuture<StoreResult>> write) {
        if (sizes.deleted > bytesMax) {
            return CompletableFuture.failedFuture(
                    RequestFailure.invalid(
                            ("the keys to delete or overwrite take %d bytes, but"
                                            + " history.heap_percent allows %d:"
                                            + " delete smaller ranges, one at a time")
                                    .formatted(sizes.deleted, bytesMax)));
        }
        if (inFlight.addAndGet(sizes.deleted) + sizes.history > 2 * bytesMax) {
            inFlight.addAndGet(-sizes.deleted);
            return CompletableFuture.failedFuture(
                    RequestFailure.rejected(
                            FailureCategory.OVERLOADED,
                            "earlier deletions have not been compacted yet: retry shortly"));
        }
        return write.get().whenComplete((_, _) -> inFlight.addAndGet(-sizes.deleted));
    }
}
