package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.Remaining;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.lease.LeaseTable.LeaseListener;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

class LeaseTest {
    private static final long TTL = 10_000;

    private final LoggedStore log = new LoggedStore();
    private final KvStore store = log.store;

    @Test
    void deletesTheKeysOfARevokedLeaseInOneRevision() throws CompactedRevisionException {
        apply(new GrantLease(7, TTL));
        put("b", 7L);
        put("a", 7L);
        log.put("other", "value");

        var response = apply(new RevokeLease(7));

        assertThat(response).isEqualTo(new LeaseResult(5, List.of(0L)));
        assertThat(log.keys(RangeQuery.of(KeyRange.ALL))).isEqualTo("other");
        var changes = store.changes().since(5, 10);
        assertThat(changes).hasSize(1);
        assertThat(changes.getFirst().list())
                .extracting(change -> change.key().text())
                .containsExactly("a", "b");
        assertThat(store.lease(7)).isNull();
    }

    @Test
    void aLeaseWithoutKeysLeavesNoRevision() {
        apply(new GrantLease(7, TTL));

        assertThat(apply(new RevokeLease(7)).revision()).isEqualTo(KvStore.FIRST_REVISION);
    }

    @Test
    void aLaterPutDetachesAKeyFromItsLease() {
        apply(new GrantLease(7, TTL));
        apply(new GrantLease(8, TTL));
        put("moved", 7L);
        put("moved", 8L);
        put("freed", 7L);
        log.put("freed", "value");
        put("kept", 7L);
        put("kept", null);
        put("deleted", 7L);
        log.delete("deleted");

        assertThat(store.leaseKeys(7, Bytes.EMPTY, 100)).containsExactly(Bytes.of("kept"));
        assertThat(store.leaseKeys(8, Bytes.EMPTY, 100)).containsExactly(Bytes.of("moved"));
        apply(new RevokeLease(7));
        assertThat(log.keys(RangeQuery.of(KeyRange.ALL))).isEqualTo("freed moved");
    }

    @Test
    void rejectsAWholeTransactionWithAnUnknownLease() {
        var value = Bytes.of("value");
        var txn =
                new Txn(
                        List.of(),
                        List.of(
                                new Put(Bytes.of("a"), value, false),
                                new Put(Bytes.of("b"), value, 9L, false)),
                        List.of());

        assertThat(log.apply(txn)).isEqualTo(new Rejected(1, Problem.LEASE_NOT_FOUND));
        assertThat(log.get("a")).isNull();
    }

    @Test
    void keepingTheLeaseRequiresAnExistingKey() {
        assertThat(put("a", null)).isEqualTo(new Rejected(1, Problem.KEY_NOT_FOUND));
    }

    @Test
    void grantsAnIdOnlyOnce() {
        apply(new GrantLease(-7, TTL));

        assertThat(apply(new GrantLease(-7, 1))).isEqualTo(new Rejected(1, Problem.LEASE_EXISTS));
        assertThat(apply(new RevokeLease(8))).isEqualTo(new Rejected(1, Problem.LEASE_NOT_FOUND));
    }

    @Test
    void renewsLeasesInABatchAndReportsMissingOnes() {
        apply(new GrantLease(1, TTL));
        apply(new GrantLease(3, 2 * TTL));

        assertThat(apply(new RenewLeases(List.of(1L, 2L, 3L))))
                .isEqualTo(new LeaseResult(1, List.of(TTL, 0L, 2 * TTL)));
        assertThat(store.lease(3)).isEqualTo(new Lease(3, 2 * TTL, 2 * TTL, 3));
    }

    @Test
    void aRenewalInFlightWinsOverAStaleExpiry() {
        apply(new GrantLease(1, TTL));
        apply(new GrantLease(2, TTL));
        put("one", 1L);
        put("two", 2L);
        apply(new RenewLeases(List.of(1L)));

        apply(new CheckpointLeases(List.of(new Remaining(1, 1, 0), new Remaining(2, 2, 0))));

        assertThat(log.keys(RangeQuery.of(KeyRange.ALL))).isEqualTo("one");
    }

    /// The leader may propose the expiry of the first lease twice.
    @Test
    void aRepeatedExpiryDoesNotRevokeANewLeaseWithTheSameId() {
        apply(new GrantLease(1, TTL));
        var end = new CheckpointLeases(List.of(new Remaining(1, 1, 0)));
        apply(end);
        apply(new GrantLease(1, TTL));

        apply(end);

        assertThat(store.lease(1)).isNotNull();
    }

    @Test
    void storesTheCheckpointedTtl() {
        apply(new GrantLease(1, TTL));

        apply(new CheckpointLeases(List.of(new Remaining(1, 1, 400))));
        assertThat(store.lease(1)).isEqualTo(new Lease(1, TTL, 400, 1));

        apply(new RenewLeases(List.of(1L)));
        assertThat(store.lease(1)).isEqualTo(new Lease(1, TTL, TTL, 2));
    }

    @Test
    void aSnapshotHoldsLeasesWithTheirKeys() throws IOException {
        apply(new GrantLease(1, TTL));
        apply(new GrantLease(2, TTL));
        put("a", 1L);
        put("b", 1L);
        put("c", 2L);
        log.delete("b");
        apply(new RevokeLease(2));

        var restored = copy(store);

        assertThat(restored.stateDigest()).isEqualTo(store.stateDigest());
        assertThat(restored.digest()).isEqualTo(store.digest());
        assertThat(restored.leaseKeys(1, Bytes.EMPTY, 100)).containsExactly(Bytes.of("a"));
        assertThat(restored.lease(2)).isNull();
    }

    /// A copy made through a snapshot.
    private static KvStore copy(KvStore store) throws IOException {
        return Snapshots.install(store, new KvStore());
    }

    @Test
    void notifiesItsListenerOfEveryChange() {
        apply(new GrantLease(1, TTL));
        var events = new ArrayList<String>();
        store.listenToLeases(
                new LeaseListener() {
                    @Override
                    public void onRestored(Collection<Lease> leases) {
                        events.add("restored " + leases.stream().map(Lease::id).toList());
                    }

                    @Override
                    public void onUpdated(Lease lease) {
                        events.add("time " + lease.id() + " " + lease.remainingMillis());
                    }

                    @Override
                    public void onRemoved(long id) {
                        events.add("end " + id);
                    }
                });

        apply(new GrantLease(2, 5));
        apply(new RenewLeases(List.of(1L, 9L)));
        apply(new RevokeLease(2));

        assertThat(events).containsExactly("restored [1]", "time 2 5", "time 1 " + TTL, "end 2");
    }

    /// One command must not delay all others for long.
    @Test
    void aLeaseWithManyKeysIsRevokedInSeveralSteps() throws IOException {
        var several = new LoggedStore(StoreOptions.DEFAULT.withLimits(SessionLimits.DEFAULT, 2));
        several.apply(CommandFormat.encode(new GrantLease(7, TTL)));
        for (var key : List.of("a", "b", "c")) {
            several.apply(new Put(Bytes.of(key), Bytes.EMPTY, 7L, false));
        }

        assertThat(several.apply(CommandFormat.encode(new RevokeLease(7))))
                .isEqualTo(new LeaseResult(5, List.of(TTL)));
        assertThat(several.keys(RangeQuery.of(KeyRange.ALL))).isEqualTo("c");
        assertThat(several.apply(new Put(Bytes.of("d"), Bytes.EMPTY, 7L, false)))
                .isEqualTo(new Rejected(5, Problem.LEASE_NOT_FOUND));
        assertThat(several.apply(CommandFormat.encode(new RenewLeases(List.of(7L)))))
                .isEqualTo(new LeaseResult(5, List.of(0L)));
        several.apply(
                CommandFormat.encode(new CheckpointLeases(List.of(new Remaining(7, 1, 400)))));
        assertThat(copy(several.store).lease(7)).isEqualTo(new Lease(7, TTL, 0, 1));

        assertThat(several.apply(CommandFormat.encode(new RevokeLease(7))))
                .isEqualTo(new LeaseResult(6, List.of(0L)));
        assertThat(several.keys(RangeQuery.of(KeyRange.ALL))).isEmpty();
    }

    @Test
    void revokesALeaseWithLargeValuesInOneRevisionWithoutReadingThem() {
        apply(new GrantLease(7, TTL));
        var value = Bytes.owning(new byte[200_000]);
        for (var i = 0; i < 115; i++) {
            log.apply(new Put(Bytes.of("key-" + i), value, 7L, false));
        }
        var before = store.revision();

        apply(new RevokeLease(7));

        assertThat(store.revision()).isEqualTo(before + 1);
        assertThat(store.space().keyStats().keys()).isZero();
        assertThat(store.lease(7)).isNull();
        assertThat(store.upkeep().statistics().cacheMisses()).isZero();
    }

    @Test
    void revocationsInOneCommandShareTheKeyLimit() {
        var several = new LoggedStore(StoreOptions.DEFAULT.withLimits(SessionLimits.DEFAULT, 2));
        for (var id = 1L; id <= 3; id++) {
            several.apply(CommandFormat.encode(new GrantLease(id, TTL)));
            several.apply(new Put(Bytes.of("key" + id), Bytes.EMPTY, id, false));
        }
        var ends = List.of(new Remaining(1, 1, 0), new Remaining(2, 3, 0), new Remaining(3, 5, 0));

        several.apply(CommandFormat.encode(new CheckpointLeases(ends)));
        assertThat(several.keys(RangeQuery.of(KeyRange.ALL))).isEqualTo("key3");
        assertThat(several.store.lease(3)).isEqualTo(new Lease(3, TTL, 0, 5));

        several.apply(CommandFormat.encode(new CheckpointLeases(ends)));
        assertThat(several.store.lease(3)).isNull();
    }

    private KvResult apply(Command command) {
        return log.apply(CommandFormat.encode(command));
    }

    private KvResult put(String key, @Nullable Long lease) {
        return log.apply(new Put(Bytes.of(key), Bytes.of("value"), lease, false));
    }

    /// etcd reports the missing lease, although the read is wrong too.
    @Test
    void aDeferredCheckFindsAMissingLease() {
        var put = new Put(Bytes.of("a"), Bytes.of("x"), 404L, false);
        var future = RangeQuery.of(KeyRange.ALL).at(1_000);
        var txn = new Operation.Txn(List.of(), List.of(future, put), List.of());

        var check = store.deferredProblem(new Command.Execute(txn, null, WorkLimits.NONE));

        assertThat(check.get()).isEqualTo(Problem.LEASE_NOT_FOUND);
    }
}
