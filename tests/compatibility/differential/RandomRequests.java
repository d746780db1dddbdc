import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.Compare.CompareResult;
import io.balsa.wire.etcd.Compare.CompareTarget;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeRequest.SortOrder;
import io.balsa.wire.etcd.RangeRequest.SortTarget;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random requests on few keys and leases, so that they interact. The seed determines the sequence.
final class RandomRequests {
    private static final List<ByteString> KEYS =
            Stream.of("a", "a\0", "aa", "ab", "b", "b\u00ff", "c", "\0", "\u00ff", "\u00ff\u00ff")
                    .map(RandomRequests::bytes)
                    .toList();
    private static final List<ByteString> VALUES =
            Stream.of("", "0", "1", "10", "2", "\u00ff").map(RandomRequests::bytes).toList();
    private static final ByteString NO_END = bytes("\0");

    private static final long[] LEASES = {1, 2, 3, -4};

    /// TTLs in seconds: long enough that no lease expires, and some that are invalid.
    private static final long[] TTLS = {
        3_000_000, 5_000_000, 9_000_000_000L, 9_000_000_001L, Long.MAX_VALUE
    };

    private final SplittableRandom random;

    // The state that both servers have reported.
    private long revision = 1;
    private long compacted;

    RandomRequests(long seed) {
        this.random = new SplittableRandom(seed);
    }

    static ByteString bytes(String latin1) {
        return ByteString.copyFrom(latin1, ISO_8859_1);
    }

    /// Records the revision of a response.
    void learn(long revision) {
        this.revision = Math.max(this.revision, revision);
    }

    /// Records a successful compaction.
    void learnCompaction(long revision) {
        compacted = revision;
    }

    long revision() {
        return revision;
    }

    /// The first revision whose changes both can show. etcd before 3.4.36 loses the deletions of
    /// the compacted one.
    long firstWatchable() {
        return Math.max(2, compacted + 1);
    }

    Message next() {
        var number = random.nextInt(108);
        if (number < 40) {
            return range();
        } else if (number < 70) {
            return put();
        } else if (number < 78) {
            return delete();
        } else if (number < 98) {
            return txn(2);
        }
        return switch (number) {
            case 98 -> compaction();
            case 99, 100, 101 ->
                    LeaseGrantRequest.newBuilder()
                            .setID(lease())
                            .setTTL(TTLS[random.nextInt(TTLS.length)])
                            .build();
            case 102 -> LeaseRevokeRequest.newBuilder().setID(lease()).build();
            case 103 -> LeaseKeepAliveRequest.newBuilder().setID(lease()).build();
            case 104 -> LeaseLeasesRequest.getDefaultInstance();
            case 105 ->
                    HashKVRequest.newBuilder()
                            .setRevision(
                                    isOnce(2) ? 0 : random.nextLong(compacted + 1, revision + 2))
                            .build();
            default ->
                    LeaseTimeToLiveRequest.newBuilder().setID(lease()).setKeys(isOnce(2)).build();
        };
    }

    /// A watch that starts at revision `from`.
    WatchCreateRequest watch(long from) {
        var key = key();
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(key.isEmpty() ? KEYS.getFirst() : key)
                        .setRangeEnd(end(key))
                        .setStartRevision(random.nextLong(from, revision + 1))
                        .setPrevKv(isOnce(2))
                        .setFragment(isOnce(5));
        if (isOnce(5)) {
            create.addFilters(isOnce(2) ? FilterType.NOPUT : FilterType.NODELETE);
        }
        return create.build();
    }

    private RangeRequest range() {
        var key = key();
        var request =
                RangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end(key))
                        .setRevision(isOnce(2) ? 0 : random.nextLong(compacted - 2, revision + 2))
                        .setSerializable(isOnce(5))
                        .setKeysOnly(isOnce(10))
                        .setCountOnly(isOnce(10));
        if (isOnce(3)) {
            request.setLimit(random.nextInt(-1, 7));
        }
        if (isOnce(3)) {
            request.setSortOrder(SortOrder.forNumber(random.nextInt(3)))
                    .setSortTarget(SortTarget.forNumber(random.nextInt(5)));
        }
        if (isOnce(5)) {
            request.setMinModRevision(isOnce(2) ? near() : 0)
                    .setMaxModRevision(isOnce(2) ? near() : 0)
                    .setMinCreateRevision(isOnce(2) ? near() : 0)
                    .setMaxCreateRevision(isOnce(2) ? near() : 0);
        }
        return request.build();
    }

    private PutRequest put() {
        var request = PutRequest.newBuilder().setKey(key()).setValue(value()).setPrevKv(isOnce(3));
        if (isOnce(10)) {
            request.setIgnoreValue(true).setValue(isOnce(5) ? value() : ByteString.EMPTY);
        }
        if (isOnce(5)) {
            request.setLease(lease());
        } else if (isOnce(10)) {
            request.setIgnoreLease(true).setLease(isOnce(5) ? 1 : 0);
        }
        return request.build();
    }

    private DeleteRangeRequest delete() {
        var key = key();
        return DeleteRangeRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(end(key))
                .setPrevKv(isOnce(2))
                .build();
    }

    private CompactionRequest compaction() {
        var isNearTheLast = isOnce(3);
        var from = isNearTheLast ? compacted - 1 : compacted;
        var to = isNearTheLast ? compacted + 2 : revision + 2;
        return CompactionRequest.newBuilder()
                .setRevision(random.nextLong(from, to))
                .setPhysical(isOnce(3))
                .build();
    }

    private TxnRequest txn(int depth) {
        TxnRequest txn;
        do {
            txn =
                    TxnRequest.newBuilder()
                            .addAllCompare(some(2, this::compare))
                            .addAllSuccess(some(3, () -> operation(depth)))
                            .addAllFailure(some(3, () -> operation(depth)))
                            .build();
        } while (mayPutAndDelete(txn));
        return txn;
    }

    private RequestOp operation(int depth) {
        var operation = RequestOp.newBuilder();
        return switch (random.nextInt(depth == 0 ? 10 : 11)) {
            case 0, 1, 2, 3 -> operation.setRequestRange(range()).build();
            case 4, 5, 6, 7 -> operation.setRequestPut(put()).build();
            case 8, 9 -> operation.setRequestDeleteRange(delete()).build();
            default -> operation.setRequestTxn(txn(depth - 1)).build();
        };
    }

    private Compare compare() {
        var key = key();
        var target = CompareTarget.forNumber(random.nextInt(5));
        var compare =
                Compare.newBuilder()
                        .setKey(key)
                        .setRangeEnd(end(key))
                        .setResult(CompareResult.forNumber(random.nextInt(4)))
                        .setTarget(target);
        return switch (target) {
            case VERSION -> compare.setVersion(random.nextInt(4)).build();
            case CREATE -> compare.setCreateRevision(near()).build();
            case MOD -> compare.setModRevision(near()).build();
            case VALUE -> compare.setValue(value()).build();
            case LEASE, UNRECOGNIZED -> compare.setLease(isOnce(2) ? 0 : lease()).build();
        };
    }

    /// Whether the transaction could put and delete one key. Balsa always rejects that, and etcd
    /// does not always detect it.
    private static boolean mayPutAndDelete(TxnRequest txn) {
        var puts = new ArrayList<ByteString>();
        var deletes = new ArrayList<DeleteRangeRequest>();
        var hasInner = collect(txn, puts, deletes);
        for (var delete : deletes) {
            var isOpen = delete.getRangeEnd().equals(NO_END);
            if ((isOpen || hasInner)
                    && puts.stream()
                            .anyMatch(put -> isIn(put, delete.getKey(), delete.getRangeEnd()))) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether there are transactions inside.
    private static boolean collect(
            TxnRequest txn, List<ByteString> puts, List<DeleteRangeRequest> deletes) {
        var hasInner = false;
        for (var branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (var operation : branch) {
                switch (operation.getRequestCase()) {
                    case REQUEST_PUT -> puts.add(operation.getRequestPut().getKey());
                    case REQUEST_DELETE_RANGE -> deletes.add(operation.getRequestDeleteRange());
                    case REQUEST_TXN -> {
                        collect(operation.getRequestTxn(), puts, deletes);
                        hasInner = true;
                    }
                    case REQUEST_RANGE, REQUEST_NOT_SET -> {}
                }
            }
        }
        return hasInner;
    }

    static boolean isIn(ByteString key, ByteString from, ByteString end) {
        if (end.isEmpty()) {
            return key.equals(from);
        }
        var order = ByteString.unsignedLexicographicalComparator();
        return order.compare(key, from) >= 0 && (end.equals(NO_END) || order.compare(key, end) < 0);
    }

    private ByteString key() {
        return isOnce(100) ? ByteString.EMPTY : KEYS.get(random.nextInt(KEYS.size()));
    }

    private ByteString end(ByteString key) {
        return switch (random.nextInt(5)) {
            case 0 -> NO_END;
            case 1 -> key();
            case 2 -> key.substring(0, Math.max(0, key.size() - 1)).concat(bytes("\u00ff"));
            default -> ByteString.EMPTY;
        };
    }

    private ByteString value() {
        return VALUES.get(random.nextInt(VALUES.size()));
    }

    private long lease() {
        return LEASES[random.nextInt(LEASES.length)];
    }

    private long near() {
        return Math.max(0, revision - random.nextInt(-2, 31));
    }

    /// True with a probability of one in the given number.
    private boolean isOnce(int times) {
        return random.nextInt(times) == 0;
    }

    private <T> List<T> some(int most, Supplier<T> each) {
        return Stream.generate(each).limit(random.nextInt(most + 1)).toList();
    }
}
