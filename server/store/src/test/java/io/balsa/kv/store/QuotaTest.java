package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// A store that has reached its quota rejects puts until keys are deleted.
class QuotaTest {
    private static final long QUOTA = 10_000;
    private static final MemberId FIRST = MemberId.of(1);
    private static final MemberId SECOND = MemberId.of(2);

    private final LoggedStore store = new LoggedStore();

    private static Put put(String key) {
        return new Put(Bytes.of(key), Bytes.of("x".repeat(1_000)), false);
    }

    @BeforeEach
    void fill() {
        store.apply(CommandFormat.encode(new GrantLease(1, 1_000)));
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(QUOTA, 0))));
        var key = 0;
        while (store.apply(put("key-" + key)) instanceof PutResult) {
            key++;
        }
    }

    private Rejected full() {
        return rejected(Problem.STORE_FULL);
    }

    private Rejected rejected(Problem problem) {
        return new Rejected(store.store.revision(), problem);
    }

    @Test
    void namesTheLimitThatIsReachedAlsoAfterASnapshot() throws Exception {
        var quota = new Quota(0, store.store.space().indexBytes(), true);
        store.apply(CommandFormat.encode(new SetQuota(FIRST, quota)));
        assertThat(store.apply(put("a"))).isEqualTo(rejected(Problem.INDEX_FULL));

        store.delete("key-0");

        assertThat(store.apply(put("a"))).isEqualTo(rejected(Problem.DISK_FULL));
        assertThat(Snapshots.install(store.store, new KvStore()).space().quota()).isEqualTo(quota);
    }

    @Test
    void aVoterIsStillAbsentAfterASnapshot() throws Exception {
        var quota = new Quota(QUOTA, 1).absent();
        store.apply(CommandFormat.encode(new SetQuota(SECOND, quota)));

        assertThat(Snapshots.install(store.store, new KvStore()).space().quotas())
                .containsEntry(SECOND, quota);
    }

    @Test
    void theSmallerQuotaOfTwoVotersAppliesAlsoAfterASnapshot() throws Exception {
        store.apply(CommandFormat.encode(new SetQuota(SECOND, new Quota(0, 1))));
        assertThat(store.apply(put("a"))).isEqualTo(full());
        assertThat(store.store.space().fullMember()).isEqualTo(FIRST);

        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(2 * QUOTA, QUOTA))));

        assertThat(store.apply(put("a"))).isEqualTo(rejected(Problem.INDEX_FULL));
        var restored = Snapshots.install(store.store, new KvStore()).space();
        assertThat(restored.quota()).isEqualTo(new Quota(2 * QUOTA, 1));
        assertThat(restored.fullMember()).isEqualTo(SECOND);

        store.apply(CommandFormat.encode(new SetQuota(SECOND, Quota.NONE)));

        assertThat(store.store.space().quotas()).containsOnlyKeys(FIRST);
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2", "5, 3"})
    void isFullOnceTheOtherVotersAreNoMajority(int voters, int blocking) throws Exception {
        var reached = List.of(new Quota(1, 0), new Quota(0, 1), new Quota(0, 0, true));
        setQuota(1, Quota.NONE);
        for (var id = 1; id <= voters; id++) {
            setQuota(id, Quota.UNKNOWN);
        }

        for (var id = 1; id <= blocking; id++) {
            assertThat(store.store.space().isFull()).isFalse();
            setQuota(id, reached.get(id - 1));
        }

        assertThat(store.apply(put("a"))).isEqualTo(full());
        assertThat(Snapshots.install(store.store, new KvStore()).space().isFull()).isTrue();
    }

    @Test
    void aPutThatDidNotFitStopsSmallerOnesAlsoAfterASnapshot() throws Exception {
        var small = new Put(Bytes.of("a"), Bytes.EMPTY, false);
        var restored = Snapshots.install(store.store, new KvStore());
        var digest = store.store.stateDigest();

        assertThat(store.apply(small)).isEqualTo(full());
        assertThat(restored.space().noSpace()).isEqualTo(Problem.STORE_FULL);
        assertThat(restored.stateDigest()).isEqualTo(digest);

        store.apply(CommandFormat.encode(new Command.RejectPuts(false)));
        assertThat(store.store.stateDigest()).isNotEqualTo(digest);
        assertThat(store.apply(small)).isInstanceOf(PutResult.class);
    }

    @Test
    void aLatePlaceholderDoesNotReplaceAQuota() {
        setQuota(1, Quota.UNKNOWN);

        assertThat(store.apply(put("a"))).isEqualTo(full());
    }

    private void setQuota(int member, Quota quota) {
        store.apply(CommandFormat.encode(new SetQuota(MemberId.of(member), quota)));
    }

    @Test
    void rejectsCommandsThatNeedSpace() {
        var ifPossible = new Txn(List.of(), List.of(), List.of(put("b")));

        assertThat(store.store.space().isFull()).isTrue();
        assertThat(store.store.space().sizeBytes()).isBetween(QUOTA - 1_200, QUOTA - 1);
        assertThat(store.apply(put("a"))).isEqualTo(full());
        assertThat(store.apply(ifPossible)).isEqualTo(full());
        assertThat(store.apply(new Txn(List.of(), List.of(ifPossible), List.of())))
                .isEqualTo(full());
        assertThat(store.apply(CommandFormat.encode(new GrantLease(2, 1_000)))).isEqualTo(full());
    }

    @Test
    void stillServesOtherRequests() {
        var delete = new DeleteRange(KeyRange.of(Bytes.of("none")), false);

        assertThat(store.get("key-0")).isNotNull();
        assertThat(store.apply(new Txn(List.of(), List.of(delete), List.of())))
                .isInstanceOf(TxnResult.class);
        assertThat(store.apply(CommandFormat.encode(new Command.Compact(4))))
                .isInstanceOf(CompactResult.class);
        assertThat(store.apply(CommandFormat.encode(new RevokeLease(1))))
                .isInstanceOf(LeaseResult.class);
    }

    @Test
    void acceptsPutsOnceAKeyIsDeletedAndCompacted() {
        store.delete("key-0");

        store.compact(store.store.revision());

        assertThat(store.store.space().isFull()).isFalse();
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
    }

    @Test
    void acceptsPutsOnceTheQuotaIsRaisedOrRemoved() {
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(2 * QUOTA, 0))));
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(1, 0))));
        assertThat(store.apply(put("a"))).isEqualTo(full());
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(0, 0))));
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
    }

    @Test
    void rejectsPutsWhileTheAlarmIsRaised() throws Exception {
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(0, 0))));
        store.apply(CommandFormat.encode(new Command.RejectPuts(true)));
        assertThat(store.apply(put("a"))).isEqualTo(rejected(Problem.ALARM_RAISED));

        var restored = Snapshots.install(store.store, new KvStore());
        assertThat(restored.space().isFull()).isTrue();
        assertThat(restored.stateDigest()).isEqualTo(store.store.stateDigest());

        store.apply(CommandFormat.encode(new Command.RejectPuts(false)));
        assertThat(store.apply(put("a"))).isInstanceOf(PutResult.class);
    }

    @Test
    void isStillFullAfterASnapshot() throws Exception {
        var restored = Snapshots.install(store.store, new KvStore());

        assertThat(restored.space().isFull()).isTrue();
        assertThat(restored.space().quota().bytes()).isEqualTo(QUOTA);
        assertThat(restored.stateDigest()).isEqualTo(store.store.stateDigest());
    }

    @Test
    void leasesCountUntilTheyAreRevoked() throws Exception {
        var before = limitTheHeapToMore(10_000);
        var id = 2L;
        while (!(store.apply(CommandFormat.encode(new GrantLease(id, 1_000)))
                instanceof Rejected)) {
            store.apply(new Put(Bytes.of("leased" + id), Bytes.EMPTY, id++, false));
        }

        assertThat(id).isBetween(10L, 30L);
        assertThat(Snapshots.install(store.store, new KvStore()).space().indexBytes())
                .isEqualTo(store.store.space().indexBytes());
        while (--id > 1) {
            store.apply(CommandFormat.encode(new Command.RevokeLease(id)));
        }
        store.compact(store.store.revision());
        assertThat(store.store.space().indexBytes()).isEqualTo(before);
    }

    @Test
    void aKeyThatTakesAWholeRegionOfTheHeapCountsAsMuchUntilItIsCompacted() {
        var before = limitTheHeapToMore(10 << 20);
        var key = "k".repeat(524_300);

        store.put(key, "");
        assertThat(store.store.space().indexBytes() - before).isGreaterThan(1 << 20);
        store.delete(key);
        assertThat(store.store.space().indexBytes() - before).isGreaterThan(1 << 20);
        store.compact(store.store.revision());
        assertThat(store.store.space().indexBytes()).isEqualTo(before);
    }

    @Test
    void usersAndRolesMayOnlyShrinkOnceTheHeapIsFull() {
        var name = "r".repeat(10_000);
        limitTheHeapToMore(10_000);
        change(new AuthChange.AddRole(name));

        assertThat(change(new AuthChange.AddUser("ann", "")))
                .isEqualTo(rejected(Problem.INDEX_FULL));
        change(new AuthChange.DeleteRole(name));
        assertThat(change(new AuthChange.AddUser("ann", "")))
                .isInstanceOf(KvResult.AuthResult.class);
    }

    private KvResult change(AuthChange change) {
        return store.apply(CommandFormat.encode(new Command.ChangeAuth(change)));
    }

    /// Returns what is used.
    private long limitTheHeapToMore(long bytes) {
        var used = store.store.space().indexBytes();
        store.apply(CommandFormat.encode(new SetQuota(FIRST, new Quota(0, used + bytes))));
        return used;
    }

    /// A retry of a put that was applied gets the original response.
    @Test
    void aRetriedPutGetsItsOriginalResponse() {
        store.delete("key-0");
        var serial = new SessionSerial(Bytes.of("client"), 1, true, 0);
        var first = store.apply(put("key-0"), serial);
        assertThat(store.store.space().isFull()).isTrue();

        assertThat(store.apply(put("key-0"), serial)).isEqualTo(first);
    }
}
