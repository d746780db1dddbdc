package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import static java.util.Objects.requireNonNull;

import io.balsa.client.KvResponse.Deleted;
import io.balsa.client.KvResponse.Put;
import io.balsa.client.RangeQuery.Content;
import io.balsa.client.RangeQuery.SortBy;
import io.balsa.client.recipes.HeldLock;
import io.balsa.client.users.Permission;
import io.balsa.raft.testkit.network.FaultProxy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Everything that the client does with Balsa also works with etcd.
class EtcdContractIT {
    private static final Duration TTL = Duration.ofMinutes(10);

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    /// With one member, a slow attempt is not worth retrying, and a grant would leave two leases.
    private ClientOptions options(ServerKind kind) throws Exception {
        return ClientOptions.of(kind.start(cluster))
                .withTimeout(LiveCluster.TIMEOUT)
                .withAttemptTimeout(LiveCluster.TIMEOUT);
    }

    private BalsaClient client(ServerKind kind) throws Exception {
        return cluster.client(options(kind));
    }

    /// etcd would apply it twice. `ExactlyOnceIT` shows what happens with Balsa.
    @Test
    void doesNotRetryAWriteWhoseResponseFromEtcdWasLost() throws Exception {
        var etcd = ServerKind.ETCD.start(cluster);
        var lossy = cluster.keep(new FaultProxy());
        lossy.forwardTo(Endpoint.parse(etcd).port());
        var direct = cluster.client(ClientOptions.of(etcd).withTimeout(LiveCluster.TIMEOUT)).keys();
        var both =
                ClientOptions.of("127.0.0.1:" + lossy.port(), etcd)
                        .withTimeout(LiveCluster.TIMEOUT)
                        .withAttemptTimeout(LiveCluster.TIMEOUT);
        var client = cluster.client(both);
        client.keys().put("a", "1");

        lossy.dropResponses();
        var write = client.asyncKeys().put("a", "2");
        LiveCluster.await(() -> direct.text("a").orElseThrow().equals("2"));
        lossy.close();

        assertThatThrownBy(write::join)
                .cause()
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure -> assertThat(failure.mayHaveBeenApplied()).isTrue());
        assertThat(client.keys().get("a").orElseThrow().version()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void writesReadsAndDeletes(ServerKind kind) throws Exception {
        var keys = client(kind).keys();
        var first = keys.put("a1", "1");
        keys.put("a2", "3");
        keys.put("a3", "2");
        var last = keys.getAndPut("a1", "4");
        assertThat(last.previous().orElseThrow().text()).isEqualTo("1");

        var all = RangeQuery.of(KeyRange.startingWith("a"));
        assertThat(names(keys.range(all.descending(SortBy.VALUE))))
                .containsExactly("a1", "a2", "a3");
        assertThat(names(keys.range(all.limit(1)))).containsExactly("a1");
        assertThat(keys.range(all.limit(1)).more()).isTrue();
        assertThat(keys.range(all.with(Content.COUNT)).count()).isEqualTo(3);
        assertThat(keys.range(all.with(Content.KEYS)).first().orElseThrow().text()).isEmpty();
        assertThat(names(keys.range(all.at(first.origin().revision())))).containsExactly("a1");
        var revision = last.origin().revision();
        assertThat(names(keys.range(all.modifiedBetween(revision, 0)))).containsExactly("a1");
        assertThat(names(keys.range(all.createdBetween(first.origin().revision() + 1, 0))))
                .containsExactly("a2", "a3");
        assertThat(keys.range(all.with(Consistency.LOCAL)).count()).isEqualTo(3);
        assertThat(keys.delete(KeyRange.startingWith("a")).count()).isEqualTo(3);
    }

    private static List<String> names(KvResponse.Page page) {
        return page.keyValues().stream().map(KeyValue::name).toList();
    }

    @ParameterizedTest
    @EnumSource
    void executesTransactions(ServerKind kind) throws Exception {
        var keys = client(kind).keys();
        var change =
                Transaction.when(Condition.absent("a"))
                        .then(Operation.put("a", "1"), Operation.put("b", "1"))
                        .otherwise(
                                Operation.get("a"),
                                Operation.delete("b"),
                                Operation.transaction(
                                        Transaction.when(Condition.value("a", "1"))
                                                .then(Operation.put("c", "1"))));

        var first = keys.commit(change);
        var second = keys.commit(change);

        assertThat(first.succeeded()).isTrue();
        assertThat(first.results()).hasSize(2).allMatch(Put.class::isInstance);
        assertThat(second.succeeded()).isFalse();
        assertThat(second.page(0).first().orElseThrow().text()).isEqualTo("1");
        assertThat(second.results().get(1))
                .isInstanceOfSatisfying(
                        Deleted.class, deleted -> assertThat(deleted.count()).isEqualTo(1));
        assertThat(keys.text("c")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void showsTheMembers(ServerKind kind) throws Exception {
        var client = client(kind);
        var maintenance = client.maintenance();
        var members = maintenance.members();
        var endpoint = client.callContext().options().endpoints().get(0);

        var status = maintenance.status(endpoint);

        assertThat(members).hasSize(1);
        assertThat(members.get(0).clientUrls()).contains("http://" + endpoint);
        assertThat(status.leader()).isEqualTo(members.get(0).id());
        assertThat(status.version()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void reportsFailureReasons(ServerKind kind) throws Exception {
        var client = client(kind);
        var keys = client.keys();
        var revision = keys.put("a", "1").origin().revision();
        keys.put("a", "2");
        keys.compact(revision + 1);

        assertThat(reason(() -> keys.put("", "1"))).isEqualTo(FailureReason.INVALID);
        assertThat(reason(() -> keys.put("a", "1", 77))).isEqualTo(FailureReason.NOT_FOUND);
        assertThat(reason(() -> keys.range(RangeQuery.of(KeyRange.of("a")).at(revision))))
                .isEqualTo(FailureReason.COMPACTED);
        assertThat(reason(() -> client.leases().revoke(77))).isEqualTo(FailureReason.NOT_FOUND);
    }

    private static FailureReason reason(Runnable call) {
        var failure = catchThrowableOfType(CallFailure.class, call::run);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        return failure.reason();
    }

    @ParameterizedTest
    @EnumSource
    void keepsLeases(ServerKind kind) throws Exception {
        var client = client(kind);
        var lease = client.leases().keepAlive(TTL);
        client.keys().put("a", "1", lease.id());
        var status = client.leases().status(lease.id(), true).orElseThrow();
        assertThat(status.keys()).containsExactly(Bytes.of("a"));
        assertThat(client.leases().list()).containsExactly(lease.id());

        lease.close();
        assertThat(client.keys().text("a")).isEmpty();
        assertThat(client.leases().status(lease.id(), false)).isEmpty();
    }

    /// After two thirds of its TTL, only a renewal that the server has acknowledged holds a lease.
    @ParameterizedTest
    @EnumSource
    void renewsLeases(ServerKind kind) throws Exception {
        var clock = new ManualClock();
        var lease = cluster.keep(clock.client(options(kind))).leases().keepAlive(TTL);

        for (var round = 0; round < 3; round++) {
            clock.advance(TTL.multipliedBy(2).dividedBy(3));
            LiveCluster.await(() -> lease.state() == LeaseState.HELD);
        }
    }

    @ParameterizedTest
    @EnumSource
    void publishesChangesWithBackpressure(ServerKind kind) throws Exception {
        var client = client(kind);
        var revision = client.keys().put("a", "1").origin().revision();
        client.keys().put("a", "2");
        client.keys().delete("a");

        var subscriber = new OneByOne();
        var query = WatchQuery.of(KeyRange.of("a")).from(revision).withPrevious();
        client.asyncKeys().changes(query).subscribe(subscriber);

        var seen = new ArrayList<KeyChanges.Change>();
        while (seen.size() < 3) {
            seen.addAll(subscriber.next().changes());
        }
        assertThat(seen.get(0).current().text()).isEqualTo("1");
        assertThat(seen.get(1).previous().orElseThrow().text()).isEqualTo("1");
        assertThat(seen.get(2).isDeletion()).isTrue();
        requireNonNull(subscriber.subscription).cancel();
    }

    /// etcd sends a lagging watch 1,000 revisions at a time, with its latest revision in the
    /// header.
    @ParameterizedTest
    @EnumSource
    void reportsNoRevisionAheadOfItsChanges(ServerKind kind) throws Exception {
        var keys = client(kind).asyncKeys();
        for (var round = 0; round < 11; round++) {
            var puts = Stream.generate(() -> keys.put("a", "")).limit(100).toList();
            puts.forEach(CompletableFuture::join);
        }

        var shown = new CompletableFuture<KeyChanges>();
        cluster.keep(keys.watch(WatchQuery.of(KeyRange.of("a")).from(1), shown::complete));

        var first = shown.get(60, TimeUnit.SECONDS);
        assertThat(first.revision()).isEqualTo(first.changes().getLast().current().modRevision());
    }

    /// The others would withhold the progress of the stream: etcd keeps a compacted watcher, and
    /// takes one that starts at the next revision for one in the future.
    @ParameterizedTest
    @EnumSource
    void watchesShareAStreamWithoutHinderingEachOther(ServerKind kind) throws Exception {
        var client = client(kind);
        var keys = client.asyncKeys();
        client.keys().put("a", "1");
        var revision = client.keys().put("a", "2").origin().revision();
        client.keys().compact(revision);
        var a = WatchQuery.of(KeyRange.of("a"));
        var ahead = new LinkedBlockingQueue<KeyChanges>();
        var asking = new LinkedBlockingQueue<KeyChanges>();

        var compacted = keys.watch(a.from(revision - 1), _ -> {});
        keys.watch(a.from(revision + 2), ahead::add);
        keys.watch(a.from(revision + 1), asking::add).requestProgress();

        assertThat(asking.poll(60, TimeUnit.SECONDS))
                .isEqualTo(new KeyChanges(revision, List.of()));
        assertThatThrownBy(compacted.end()::join).hasMessageContaining("compacted");
        client.keys().put("a", "3");
        client.keys().put("a", "4");
        assertThat(ahead.poll(60, TimeUnit.SECONDS).changes())
                .extracting(change -> change.current().text())
                .containsExactly("4");
    }

    private static final class OneByOne implements Flow.Subscriber<KeyChanges> {
        private final BlockingQueue<KeyChanges> seen = new LinkedBlockingQueue<>();
        private volatile Flow.@Nullable Subscription subscription;

        KeyChanges next() throws InterruptedException {
            assertThat(seen).isEmpty();
            requireNonNull(subscription).request(1);
            return seen.poll(60, TimeUnit.SECONDS);
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            this.subscription = subscription;
        }

        @Override
        public void onNext(KeyChanges changes) {
            seen.add(changes);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onComplete() {}
    }

    @ParameterizedTest
    @EnumSource
    void passesALockToTheNextWaiter(ServerKind kind) throws Exception {
        var client = client(kind);
        var lock = client.recipes().withTtl(TTL).lock("a");
        var first = lock.acquireAsync().get(60, TimeUnit.SECONDS);
        var second = lock.acquireAsync();
        assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(second).isNotDone();

        first.close();
        HeldLock next = second.get(60, TimeUnit.SECONDS);
        assertThat(next.fencingToken()).isGreaterThan(first.fencingToken());
        var write = Operation.put("b", "1");
        var keys = client.keys();
        assertThat(keys.commit(Transaction.when(next.stillHeld()).then(write)).succeeded())
                .isTrue();
        assertThat(keys.commit(Transaction.when(first.stillHeld()).then(write)).succeeded())
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void managesUsersAndLogsThemIn(ServerKind kind) throws Exception {
        var client = client(kind);
        var users = client.users();
        var root = new ClientOptions.Login("root", "secret");
        var reader = new ClientOptions.Login("reader", "word");
        users.add(root);
        users.addRole("root");
        users.grantRole("root", "root");
        users.add(reader);
        users.addRole("read");
        users.grant("read", Permission.Type.READ, KeyRange.startingWith("a"));
        users.grantRole("reader", "read");
        assertThat(users.list()).containsExactly("reader", "root");
        assertThat(users.roles()).containsExactly("read", "root");
        assertThat(users.rolesOf("reader")).containsExactly("read");
        assertThat(users.permissionsOf("read"))
                .containsExactly(new Permission(Permission.Type.READ, KeyRange.startingWith("a")));
        users.enable();

        var endpoint = client.callContext().options().endpoints().get(0).toString();
        var options = ClientOptions.of(endpoint).withTimeout(LiveCluster.TIMEOUT);
        var allowed = cluster.client(options.withLogin(root)).keys();
        allowed.put("a", "1");
        var restricted = cluster.client(options.withLogin(reader)).keys();
        assertThat(restricted.text("a")).contains("1");
        assertThat(reason(() -> restricted.put("a", "2")))
                .isEqualTo(FailureReason.PERMISSION_DENIED);
        var wrong = new ClientOptions.Login("reader", "wrong");
        assertThatThrownBy(() -> cluster.client(options.withLogin(wrong)).keys().text("a"))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure ->
                                assertThat(failure.reason())
                                        .isEqualTo(FailureReason.UNAUTHENTICATED));
    }
}
