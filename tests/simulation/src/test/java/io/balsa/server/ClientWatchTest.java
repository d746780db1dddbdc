package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.AsyncKeys;
import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyWatch;
import io.balsa.client.WatchQuery;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.network.CallObserver;
import io.balsa.wire.etcd.WatchResponse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The watches of the Java client.
class ClientWatchTest {
    private static final WatchQuery A = WatchQuery.of(KeyRange.of("a"));
    private static final WatchQuery B = WatchQuery.of(KeyRange.of("b"));
    private static final Duration SECOND = Duration.ofSeconds(1);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final Revisions seen = new Revisions();
    private int streams;
    private long receivedBytes;

    /// A listener that notes the revision of each change.
    private static final class Revisions implements Consumer<KeyChanges> {
        final List<Long> all = new ArrayList<>();

        @Override
        public void accept(KeyChanges changes) {
            changes.changes().forEach(change -> all.add(change.current().modRevision()));
        }
    }

    private BalsaClient client(SimulatedServer... endpoints) {
        var addresses = Stream.of(endpoints).map(SimulatedServer::address).toArray(String[]::new);
        return client(ClientOptions.of(addresses));
    }

    private BalsaClient client(ClientOptions options) {
        return members.client().javaClient(options);
    }

    private long put(AsyncKeys keys, String key, String value) {
        return members.await(keys.put(key, value)).origin().revision();
    }

    private FailureReason reason(KeyWatch watch) {
        return catchThrowableOfType(CallFailure.class, () -> members.await(watch.end())).reason();
    }

    private void observeStreams() {
        members.cluster()
                .clientNetwork()
                .observe(call -> {
                    if (!call.method().endsWith("/Watch")) {
                        return null;
                    }
                    streams++;
                    return new CallObserver() {
                        @Override
                        public void onReceived(Object response) {
                            receivedBytes += ((WatchResponse) response).getSerializedSize();
                        }
                    };
                });
    }

    @Test
    void allWatchesShareOneStream() {
        var keys = client(members.alone()).asyncKeys();
        observeStreams();
        var watches = Stream.generate(() -> keys.watch(A.from(1), seen)).limit(100).toList();
        var first = put(keys, "a", "1");
        members.await(() -> seen.all.size() == 100);

        watches.subList(0, 60).forEach(KeyWatch::close);
        var second = put(keys, "a", "2");
        members.advance(SECOND);

        assertThat(seen.all.subList(0, 100)).containsOnly(first);
        assertThat(seen.all.subList(100, seen.all.size())).hasSize(40).containsOnly(second);
        assertThat(streams).isOne();
    }

    @Test
    void anIdleClientMakesNoCalls() {
        var keys = client(members.alone()).asyncKeys();
        var watch = keys.watch(A, seen);
        members.advance(SECOND);
        watch.close();
        members.advance(SECOND.multipliedBy(2));
        var calls = new ArrayList<CallObserver.Start>();
        members.cluster()
                .clientNetwork()
                .observe(call -> {
                    calls.add(call);
                    return null;
                });

        members.advance(Duration.ofMinutes(1));

        assertThat(calls).isEmpty();
    }

    @Test
    void aSlowListenerDelaysNoOtherAndItsBacklogIsBounded() {
        var keys = client(members.alone()).asyncKeys();
        observeStreams();
        var blocked = new ArrayDeque<Runnable>();
        var slow = new Revisions();
        keys.watch(A.from(1), slow, blocked::add);
        keys.watch(B.from(1), seen);
        var value = "x".repeat(256 << 10);

        var written = Stream.generate(() -> put(keys, "a", value)).limit(48).toList();
        var other = put(keys, "b", "");
        members.advance(SECOND);

        assertThat(seen.all).containsExactly(other);
        assertThat(receivedBytes).isLessThan(6 << 20);
        members.await(() -> {
            if (!blocked.isEmpty()) {
                blocked.remove().run();
            }
            return slow.all.size() >= written.size();
        });
        assertThat(slow.all).isEqualTo(written);
    }

    @Test
    void aSubscriberGetsWhatItRequestsAndThenTheFailure() {
        var client = client(members.alone());
        var keys = client.asyncKeys();
        var signals = new ArrayList<Object>();
        keys.changes(A.from(1))
                .subscribe(
                        new Flow.Subscriber<>() {
                            @Override
                            public void onSubscribe(Flow.Subscription subscription) {
                                subscription.request(1);
                            }

                            @Override
                            public void onNext(KeyChanges changes) {
                                signals.add(changes.revision());
                            }

                            @Override
                            public void onError(Throwable failure) {
                                signals.add(((CallFailure) failure).reason());
                            }

                            @Override
                            public void onComplete() {
                                signals.add("complete");
                            }
                        });
        var first = put(keys, "a", "1");
        members.advance(SECOND);
        put(keys, "a", "2");
        members.advance(SECOND);

        client.close();
        members.advance(SECOND);

        assertThat(signals).containsExactly(first, FailureReason.CLOSED);
    }

    @Test
    void deliveryGoesOnAfterAListenerHasFailed() {
        var keys = client(members.alone()).asyncKeys();
        keys.watch(
                A.from(1),
                seen.andThen(_ -> {
                    throw new IllegalStateException("on purpose");
                }));
        var first = put(keys, "a", "1");
        members.advance(SECOND);
        var second = put(keys, "a", "2");
        members.advance(SECOND);

        assertThat(seen.all).containsExactly(first, second);
    }

    @Test
    void aFailureEndsOnlyItsOwnWatch() {
        var member = members.alone();
        var keys =
                client(ClientOptions.of(member.address()).withResponseBytesMax(2_500_000))
                        .asyncKeys();
        IntStream.range(0, 4).forEach(i -> put(keys, "large/" + i, "x".repeat(700_000)));
        members.await(keys.compact(put(keys, "a", "1")));
        observeStreams();
        keys.watch(B, seen);

        var compacted = keys.watch(A.from(2), seen);
        var rejected =
                keys.watch(
                        A,
                        seen,
                        _ -> {
                            throw new RejectedExecutionException();
                        });
        var large = keys.watch(WatchQuery.of(KeyRange.startingWith("large/")).withPrevious(), seen);
        members.advance(SECOND);
        members.await(keys.delete(KeyRange.startingWith("large/")));
        var revision = put(keys, "b", "1");
        members.advance(SECOND);

        assertThat(reason(compacted)).isEqualTo(FailureReason.COMPACTED);
        assertThat(reason(large)).isEqualTo(FailureReason.TOO_LARGE);
        assertThat(rejected.end().exceptionNow()).isInstanceOf(RejectedExecutionException.class);
        assertThat(seen.all).containsExactly(revision);
        assertThat(streams).isOne();
    }

    @Test
    void progressGoesToTheWatchThatRequestedItEvenIfAnotherStartsInTheFuture() {
        var keys = client(members.alone()).asyncKeys();
        var revision = put(keys, "c", "1");
        var asking = new ArrayList<KeyChanges>();
        var others = new ArrayList<KeyChanges>();
        keys.watch(B.from(1), others::add);
        keys.watch(B.from(revision + 2), others::add);

        keys.watch(A.from(1), asking::add).requestProgress();
        members.advance(SECOND);

        assertThat(asking).containsExactly(new KeyChanges(revision, List.of()));
        assertThat(others).isEmpty();
        put(keys, "b", "before its start");
        put(keys, "b", "at its start");
        members.advance(SECOND);
        assertThat(others)
                .extracting(KeyChanges::revision)
                .containsExactlyInAnyOrder(revision + 1, revision + 2, revision + 2);
    }

    /// A member reports the progress of a stream even if it has just rejected one of its watches.
    @Test
    void aRejectedWatchMissesNothingAndStartsWhenThereIsCapacity() {
        var keys =
                client(members.alone(Map.of("internal.watches_per_connection_max", "1")))
                        .asyncKeys();
        var revision = put(keys, "a", "1");
        var other = keys.watch(B, _ -> {});
        members.advance(SECOND);
        var batches = new ArrayList<KeyChanges>();

        keys.watch(A.from(revision), batches::add).requestProgress();
        other.requestProgress();
        members.advance(SECOND);
        other.close();
        members.advance(SECOND.multipliedBy(2));

        assertThat(batches).extracting(batch -> batch.changes().size()).containsExactly(1, 0);
    }

    @Test
    void aWatchThatIsRejectedUntilItsTimeoutFails() {
        var keys =
                client(members.alone(Map.of("internal.watches_per_connection_max", "1")))
                        .asyncKeys();
        var accepted = keys.watch(B, seen);

        assertThat(reason(keys.watch(A, seen))).isEqualTo(FailureReason.OVERLOADED);
        assertThat(accepted.end()).isNotDone();
    }

    @Test
    void aWatchThatReachesNoMemberFails() {
        var keys = client(ClientOptions.of("10.0.0.1:1")).asyncKeys();

        assertThat(reason(keys.watch(A, seen))).isEqualTo(FailureReason.UNREACHABLE);
    }

    @Test
    void aSilentMemberDelaysWatchesCachesAndWaitersByAFewSeconds() {
        assertLeftSoon(member -> member.running().process().control().pause());
    }

    @Test
    void soDoesAMemberThatIsCutOffFromItsPeers() {
        assertLeftSoon(members::separate);
    }

    private void assertLeftSoon(Consumer<SimulatedServer> fault) {
        var followers = members.followers(members.three());
        var direct = client(followers.getLast());
        var client = client(followers.getFirst(), followers.getLast());
        var held = members.await(direct.recipes().lock("lock").acquireAsync());
        var waiter = client.recipes().lock("lock").acquireAsync();
        var cache = members.await(client.recipes().cacheAsync("a"));
        client.asyncKeys().watch(A.from(1), seen);
        members.advance(Duration.ofMillis(100));

        fault.accept(followers.getFirst());
        var revision = put(direct.asyncKeys(), "a", "1");
        members.await(direct.asyncKeys().delete(KeyRange.of(held.key())));
        members.advance(Duration.ofMillis(4_200));

        assertThat(seen.all).containsExactly(revision);
        assertThat(cache.get("a")).isPresent();
        assertThat(waiter).isCompleted();
    }

    @Test
    void aWatchDoesNotResumeInAnotherCluster() {
        var old = members.alone();
        var other =
                members.start(
                        VirtualMembers.settings(
                                2,
                                0,
                                Map.of("cluster.bootstrap", "true", "cluster.join", "false")));
        members.awaitLeader(other);
        put(client(other).asyncKeys(), "a", "other");
        var client = client(old, other);
        IntStream.range(0, 3).forEach(_ -> put(client.asyncKeys(), "a", "old"));
        var watch = client.asyncKeys().watch(A, seen);
        var cache = members.await(client.recipes().cacheAsync("a"));
        members.advance(SECOND);

        members.stop(old);

        assertThat(reason(watch)).isEqualTo(FailureReason.CLUSTER_CHANGED);
        members.advance(SECOND);
        assertThat(cache.get("a").orElseThrow().text()).isEqualTo("other");
    }
}
